package io.restante.client;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;

/** The rules that keep the client small, and usable in every framework. */
class ClientArchitectureTest {
  private static final JavaClasses CLIENT =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.restante.client");

  @Test
  void usesNoReflectionProxiesOrServiceLoaders() {
    // A mapper only passes a generic type on.
    noClasses()
        .that()
        .resideOutsideOfPackage("..mapper")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("java.lang.reflect", "java.lang.invoke")
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(ServiceLoader.class)
        .orShould()
        .callMethod(Class.class, "forName", String.class)
        .check(CLIENT);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("io.restante.(**)").should().beFreeOfCycles().check(CLIENT);
  }

  @Test
  void onlyJsonTheMappersAndTheMetricsUseALibrary() {
    classes()
        .that()
        .resideOutsideOfPackages("..json", "..mapper")
        .and()
        .doNotHaveSimpleName("ClientMetrics")
        .should()
        .onlyDependOnClassesThat()
        .resideInAnyPackage("io.restante..", "java..", "javax..")
        .check(CLIENT);
  }
}
