package com.example.chat;

import org.springframework.messaging.handler.annotation.MessageMapping;
import org.springframework.messaging.handler.annotation.SendTo;
import org.springframework.stereotype.Controller;

@Controller
class ChatController {

	@MessageMapping("/say")
	@SendTo("/topic/room")
	String say(String text) {
		return text;
	}

}
