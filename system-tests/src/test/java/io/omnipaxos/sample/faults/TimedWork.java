package io.omnipaxos.sample.faults;

import io.omnipaxos.node.state.StateType;

import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Work with locks and scheduled commands, for the tests with a ledger. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty("ledger.url")
@EnableScheduling
@Import({ AlarmController.class, Bookkeeper.class })
class TimedWork {

	@Bean
	StateType<Alarms> alarmType() {
		return StateType.of(Alarms.class, Alarms.SetAlarms.class, Alarms.Ring.class);
	}

}
