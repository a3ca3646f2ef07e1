package io.restante.test.portability;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Resolves the classes, fields and methods to which class files refer. It loads no class. */
final class Linkage {
  // The tags of the constant pool: see section 4.4 of the JVM specification.
  private static final int CLASS = 7;
  private static final Set<Integer> FIELDS_AND_METHODS = Set.of(9, 10, 11);

  /** Stands for a class among its members. */
  private static final String ITSELF = "class";

  private final Map<String, ClassReader> checked = new HashMap<>();
  private final Map<String, Set<String>> membersByClass = new HashMap<>();
  private final List<String> missing = new ArrayList<>();
  private final char[] buffer = new char[1 << 16];
  private final ClassLoader provided;

  private Linkage(ClassLoader provided) {
    this.provided = provided;
  }

  /** Returns the references of archives that neither they, the provided jars nor the JDK define. */
  static List<String> missing(List<Path> archives, List<Path> providedJars) throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path jar : providedJars) {
      urls.add(jar.toUri().toURL());
    }
    try (URLClassLoader provided =
        new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Linkage linkage = new Linkage(provided);
      for (Path archive : archives) {
        linkage.add(archive);
      }
      for (ClassReader type : linkage.checked.values()) {
        linkage.check(type);
      }
      return linkage.missing;
    }
  }

  private void add(Path archive) throws IOException {
    try (ZipFile zip = new ZipFile(archive.toFile())) {
      for (ZipEntry entry : Collections.list(zip.entries())) {
        if (entry.getName().endsWith(".class") && !entry.getName().startsWith("META-INF/")) {
          ClassReader type = new ClassReader(zip.getInputStream(entry));
          checked.put(type.getClassName(), type);
        }
      }
    }
  }

  private void check(ClassReader type) throws IOException {
    for (int i = 1; i < type.getItemCount(); i++) {
      int offset = type.getItem(i);
      // The entry after a long or a double is unused.
      int tag = offset == 0 ? 0 : type.readByte(offset - 1);
      if (tag == CLASS) {
        require(type, type.readUTF8(offset, buffer), ITSELF);
      } else if (FIELDS_AND_METHODS.contains(tag)) {
        int member = type.getItem(type.readUnsignedShort(offset + 2));
        require(
            type,
            type.readClass(offset, buffer),
            type.readUTF8(member, buffer) + type.readUTF8(member + 2, buffer));
      }
    }
  }

  private void require(ClassReader user, String owner, String member) throws IOException {
    if (owner.startsWith("java/") || owner.startsWith("[")) {
      return;
    }
    // A library has optional dependencies, which may be missing as a whole.
    boolean isOptional =
        !user.getClassName().startsWith("io/restante/")
            && (checked.containsKey(owner) || membersOf(owner).isEmpty());
    if (!isOptional && !membersOf(owner).contains(member)) {
      missing.add(user.getClassName() + " uses " + owner + "." + member);
    }
  }

  /** Returns the declared and inherited members of a class, or none if the class is missing. */
  private Set<String> membersOf(String name) throws IOException {
    if (!membersByClass.containsKey(name)) {
      ClassReader type = checked.containsKey(name) ? checked.get(name) : readProvided(name);
      membersByClass.put(name, type == null ? Set.of() : readMembers(type));
    }
    return membersByClass.get(name);
  }

  private ClassReader readProvided(String name) throws IOException {
    try (InputStream file = provided.getResourceAsStream(name + ".class")) {
      return file == null ? null : new ClassReader(file);
    }
  }

  private Set<String> readMembers(ClassReader type) throws IOException {
    Set<String> members = new HashSet<>(Set.of(ITSELF));
    for (String parent :
        Stream.concat(Stream.ofNullable(type.getSuperName()), Stream.of(type.getInterfaces()))
            .toList()) {
      members.addAll(membersOf(parent));
    }
    members.removeIf(inherited -> inherited.startsWith("<init>"));
    type.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public FieldVisitor visitField(
              int access, String name, String descriptor, String signature, Object value) {
            members.add(name + descriptor);
            return null;
          }

          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            members.add(name + descriptor);
            return null;
          }
        },
        ClassReader.SKIP_CODE);
    return members;
  }
}
