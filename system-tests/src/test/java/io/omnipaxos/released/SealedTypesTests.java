package io.omnipaxos.released;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;

import io.omnipaxos.core.message.Message;
import org.junit.jupiter.api.Test;

import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.SpringAsmInfo;

import static org.assertj.core.api.Assertions.assertThat;

/** A switch without a default no longer compiles once a sealed type gains a subtype. */
class SealedTypesTests {

	private final Map<String, Set<String>> released = new TreeMap<>();

	/** The public types of that release. A nested one only counts within one of these. */
	private final Set<String> visible = new HashSet<>();

	@Test
	void noReleasedTypeHasAFurtherSubtype() throws IOException, ClassNotFoundException {
		for (File file : new File("src/test/released/previous").listFiles((folder, name) -> name.endsWith(".jar"))) {
			try (JarFile jar = new JarFile(file)) {
				for (JarEntry entry : Collections.list(jar.entries())) {
					if (entry.getName().endsWith(".class") && !entry.getName().contains("/internal/")) {
						read(new ClassReader(jar.getInputStream(entry)));
					}
				}
			}
		}

		assertThat(this.released).containsKey(Message.class.getName());
		for (Map.Entry<String, Set<String>> type : this.released.entrySet()) {
			if (this.visible.contains(type.getKey().replaceFirst("[$].*", ""))) {
				Class<?> today = Class.forName(type.getKey(), false, getClass().getClassLoader());
				assertThat(today.getPermittedSubclasses()).extracting(Class::getName).isSubsetOf(type.getValue());
			}
		}
	}

	private void read(ClassReader type) {
		if (!Modifier.isPublic(type.getAccess())) {
			return;
		}
		this.visible.add(type.getClassName().replace('/', '.'));
		type.accept(new ClassVisitor(SpringAsmInfo.ASM_VERSION) {

			@Override
			public void visitPermittedSubclass(String subtype) {
				SealedTypesTests.this.released
					.computeIfAbsent(type.getClassName().replace('/', '.'), (name) -> new HashSet<>())
					.add(subtype.replace('/', '.'));
			}

		}, ClassReader.SKIP_CODE);
	}

}
