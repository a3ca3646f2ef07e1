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
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** What the bytes of a class say about messaging. The class is not loaded. */
final class ClassFile extends ClassVisitor {
  private static final int MAJOR_VERSION = 7;

  private final String where;
  private final List<Element> annotations = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final List<String> constants = new ArrayList<>();

  /**
   * A call of JMS.
   *
   * @param method such as {@code Connection.createSession(ZI)}
   * @param text the last text that was loaded since the previous call, or an empty text
   * @param number the last small number that was loaded since then, or 0
   */
  record Call(String method, String text, int number) {}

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
   * Returns the annotations of the class and its members, with their simple names, as the children
   * of an element.
   */
  Element annotations() {
    return new Element("class", "", where, Map.of(), annotations, "");
  }

  List<Call> calls() {
    return calls;
  }

  /** Returns the texts that the code loads. */
  List<String> constants() {
    return constants;
  }

  @Override
  public AnnotationVisitor visitAnnotation(String type, boolean isVisible) {
    return new Values(type, annotations);
  }

  @Override
  public FieldVisitor visitField(
      int access, String name, String type, String signature, Object value) {
    return new FieldVisitor(Opcodes.ASM9) {
      @Override
      public AnnotationVisitor visitAnnotation(String annotation, boolean isVisible) {
        return ofMember(annotation, type);
      }
    };
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String type, String signature, String[] exceptions) {
    return new MethodVisitor(Opcodes.ASM9) {
      private String text = "";
      private int number;

      @Override
      public AnnotationVisitor visitAnnotation(String annotation, boolean isVisible) {
        return ofMember(annotation, type);
      }

      @Override
      public AnnotationVisitor visitParameterAnnotation(
          int index, String annotation, boolean isVisible) {
        return ofMember(annotation, type);
      }

      @Override
      public void visitLdcInsn(Object value) {
        if (value instanceof String constant) {
          text = constant;
          constants.add(constant);
        }
      }

      @Override
      public void visitInsn(int code) {
        if (code >= Opcodes.ICONST_0 && code <= Opcodes.ICONST_5) {
          number = code - Opcodes.ICONST_0;
        }
      }

      @Override
      public void visitIntInsn(int code, int operand) {
        number = operand;
      }

      @Override
      public void visitMethodInsn(
          int code, String owner, String method, String descriptor, boolean isInterface) {
        if (owner.startsWith("jakarta/jms/") || owner.startsWith("javax/jms/")) {
          String parameters = descriptor.substring(0, descriptor.indexOf(')') + 1);
          calls.add(new Call(simpleName(owner) + "." + method + parameters, text, number));
        }
        text = "";
        number = 0;
      }
    };
  }

  /** The type of a member is the default of {@code type} in its {@code @Resource}. */
  private AnnotationVisitor ofMember(String annotation, String type) {
    Values values = new Values(annotation, annotations);
    values.visit("type", type);
    return values;
  }

  private static String simpleName(String type) {
    return type.substring(type.lastIndexOf('/') + 1).replace(";", "");
  }

  private final class Values extends AnnotationVisitor {
    private final Element element;

    Values(String type, List<Element> siblings) {
      super(Opcodes.ASM9);
      element = new Element(simpleName(type), "", where, new HashMap<>(), new ArrayList<>(), "");
      siblings.add(element);
    }

    @Override
    public void visit(String name, Object value) {
      if (name != null) {
        element.attributes().put(name, value.toString().strip());
      } else if (!value.toString().isBlank()) {
        // The texts of the array "properties" get the form that they have in a descriptor.
        String[] parts = value.toString().split("=", 2);
        Values property = new Values("property", element.children());
        property.visit("name", parts[0]);
        property.visit("value", parts.length == 2 ? parts[1] : "");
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
