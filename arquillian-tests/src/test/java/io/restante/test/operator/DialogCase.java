package io.restante.test.operator;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Marks a test of {@link OutdatedInstallationDialogsIT} for {@link DialogCasesTest}. */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@interface DialogCase {

  /** The file and the function of the console that define the dialogs. */
  String function();

  /** The button that opens each dialog. */
  String[] buttons();
}
