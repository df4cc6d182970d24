import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Copies a jar and converts its Java 5 class files to Java 7, which adds stack maps: {@code java -cp JAR StackMaps.java JAR COPY}. JDK 25 cannot cache the
 * verification of older classes, so it would verify picocli at every start. The instructions stay the same.
 */
class StackMaps {
    public static void main(String[] arguments) throws IOException {
        try (var jar = new ZipFile(arguments[0]);
                var copy = new ZipOutputStream(Files.newOutputStream(Path.of(arguments[1])))) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                byte[] content = jar.getInputStream(entry).readAllBytes();
                var copied = new ZipEntry(entry.getName());
                copied.setTimeLocal(entry.getTimeLocal());
                copy.putNextEntry(copied);
                copy.write(entry.getName().endsWith(".class") ? converted(content) : content);
            }
        }
    }

    private static byte[] converted(byte[] content) {
        ClassFile files = ClassFile.of(ClassFile.StackMapsOption.GENERATE_STACK_MAPS);
        var model = files.parse(content);
        if (model.majorVersion() >= ClassFile.JAVA_7_VERSION) {
            return content;
        }
        ClassTransform newVersion = (builder, element) ->
                builder.with(element instanceof ClassFileVersion ? ClassFileVersion.of(ClassFile.JAVA_7_VERSION, 0) : element);
        byte[] converted = files.transformClass(model, newVersion.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
        for (VerifyError error : files.verify(converted)) {
            throw error;
        }
        return converted;
    }
}
