package io.omnipaxos.autoconfigure.log;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import io.omnipaxos.autoconfigure.ReplicatedEntry;
import io.omnipaxos.autoconfigure.internal.SameLogNameException;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicatedLog;

import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.core.ResolvableType;

/**
 * Registers an {@link EntryType} for each {@link ReplicatedEntry @ReplicatedEntry} class
 * in the application's packages, and a {@link ReplicatedLog} for each entry type, whether
 * found here or defined by the application.
 */
final class LogRegistrar implements BeanDefinitionRegistryPostProcessor {

	private static final Pattern SUFFIX = Pattern.compile("(?<=.)EntryType(#\\d+)?$");

	private final TypeScanner scanner;

	LogRegistrar(TypeScanner scanner) {
		this.scanner = scanner;
	}

	@Override
	public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
		GenericBeans beans = new GenericBeans(registry, OmniPaxosLogAutoConfiguration.LOG_FACTORY);
		Map<String, Class<?>> named = new HashMap<>();
		for (Class<?> type : this.scanner.scan(beans.packages())) {
			if (!beans.exists(EntryType.class, ResolvableType.forClass(type))) {
				String log = LogFactory.nameOfLog(type);
				Class<?> other = named.put(log, type);
				if (other != null) {
					throw new SameLogNameException(log, List.of(other.getName(), type.getName()));
				}
				beans.register(log + "EntryType", EntryType.class, ResolvableType.forClass(type), "entryType", type);
			}
		}
		for (String entryType : entryTypesWithoutLog(beans)) {
			ResolvableType type = beans.genericOf(entryType, EntryType.class);
			String name = SUFFIX.matcher(entryType).replaceFirst("") + "Log";
			beans.register(name, ReplicatedLog.class, type, "log", entryType);
		}
	}

	/**
	 * Has to be called before a log is registered, because several logs with the same
	 * type can't be distinguished.
	 */
	private static List<String> entryTypesWithoutLog(GenericBeans beans) {
		return beans.names(EntryType.class)
			.stream()
			.filter((entryType) -> !beans.exists(ReplicatedLog.class, beans.genericOf(entryType, EntryType.class)))
			.toList();
	}

}
