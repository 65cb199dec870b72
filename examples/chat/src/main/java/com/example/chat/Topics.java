package com.example.chat;

import java.util.concurrent.TimeUnit;

import io.omnipaxos.node.state.Replicated;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;

/** Each instance caches the topic. A change evicts it on all of them. */
@Service
class Topics {

	private final Replicated<Room> room;

	Topics(Replicated<Room> room) {
		this.room = room;
	}

	@Cacheable("topic")
	public String current() {
		return this.room.read((it) -> it.topic).orTimeout(5, TimeUnit.SECONDS).join();
	}

	@CacheEvict(cacheNames = "topic", allEntries = true)
	public void change(String topic) {
		this.room.submit(new Room.SetTopic(topic)).orTimeout(5, TimeUnit.SECONDS).join();
	}

}
