package io.restante.ctl.artemis;

import io.restante.ctl.terminal.Input;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** What the bytes of a class say about messaging. The class is not loaded. */
final class ClassFile extends ClassVisitor {
  private static final int MAJOR_VERSION = 7;

  private final String where;
  private final List<Element> annotations = new ArrayList<>();
  private final List<String> createdNames = new ArrayList<>();

  private ClassFile(String where) {
    super(Opcodes.ASM9);
    this.where = where;
  }

  /** Returns nothing if the class is malformed. */
  static Optional<ClassFile> read(Input file) {
    ClassFile found = new ClassFile(file.name());
    try {
      // ASM refuses the classes of later versions of Java, although these parts do not change.
      byte[] bytes = file.bytes().clone();
      bytes[MAJOR_VERSION] = Opcodes.V17;
      new ClassReader(bytes).accept(found, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      return Optional.of(found);
    } catch (RuntimeException | StackOverflowError malformed) {
      return Optional.empty();
    }
  }

  /**
   * Returns the annotations of the class, with their simple names, as the children of an element.
   */
  Element annotations() {
    return new Element("class", "", where, Map.of(), annotations, "");
  }

  /** Returns the constants that the class passes to {@code createQueue} and {@code createTopic}. */
  List<String> createdNames() {
    return createdNames;
  }

  @Override
  public AnnotationVisitor visitAnnotation(String type, boolean isVisible) {
    return new Values(type, annotations);
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String type, String signature, String[] exceptions) {
    return new MethodVisitor(Opcodes.ASM9) {
      private Object constant;

      @Override
      public void visitLdcInsn(Object value) {
        constant = value;
      }

      @Override
      public void visitMethodInsn(
          int code, String owner, String method, String parameters, boolean isInterface) {
        if (owner.contains("/jms/")
            && method.matches("create(Queue|Topic)")
            && constant instanceof String text) {
          createdNames.add(text);
        }
        constant = null;
      }
    };
  }

  private final class Values extends AnnotationVisitor {
    private final Element element;

    Values(String type, List<Element> siblings) {
      super(Opcodes.ASM9);
      element =
          new Element(
              type.substring(type.lastIndexOf('/') + 1).replace(";", ""),
              "",
              where,
              new HashMap<>(),
              new ArrayList<>(),
              "");
      siblings.add(element);
    }

    @Override
    public void visit(String name, Object value) {
      if (name != null) {
        element.attributes().put(name, value.toString().strip());
      }
    }

    @Override
    public AnnotationVisitor visitArray(String name) {
      return this;
    }

    @Override
    public AnnotationVisitor visitAnnotation(String name, String type) {
      return new Values(type, element.children());
    }
  }
}
