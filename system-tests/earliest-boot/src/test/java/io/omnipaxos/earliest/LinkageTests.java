package io.omnipaxos.earliest;

import java.util.Set;
import java.util.regex.Pattern;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Also covers the code that the application of the other tests does not run. */
@Tag("full")
class LinkageTests {

	/** Spring Cloud, Spring Integration and WebFlux are optional, and absent here. */
	private static final Pattern MANAGED = Pattern.compile(
			"(tools\\.jackson|com\\.github\\.benmanes|org\\.springframework(?!\\.(cloud|integration|web\\.reactive)))\\..*");

	@Test
	void everyMethodAndFieldThatTheModulesUseExists() {
		JavaClasses modules = new ClassFileImporter().importPackages("io.omnipaxos");
		assertThat(modules.stream()
			// It looks for the class before it uses it.
			.filter((type) -> !type.getSimpleName().equals("ConfiguredTimeout"))
			.flatMap((type) -> type.getAccessesFromSelf().stream())
			.filter((access) -> MANAGED.matcher(access.getTargetOwner().getName()).matches())).isNotEmpty()
			.filteredOn((access) -> access.getTarget().resolveMember().isEmpty() && !isOfObject(access))
			.map(JavaAccess::getDescription)
			.isEmpty();
	}

	/** Newer compilers name an interface as the owner, in which ArchUnit finds none. */
	private static boolean isOfObject(JavaAccess<?> access) {
		String member = access.getTarget().getFullName().substring(access.getTargetOwner().getName().length());
		return Set.of(".getClass()", ".hashCode()", ".toString()", ".equals(java.lang.Object)").contains(member);
	}

}
