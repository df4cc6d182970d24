package dev.rekindle.recovery.objects;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import org.junit.jupiter.api.Test;

class FieldChangesTest {
    @Test
    void listsEachFieldThatDiffers() throws Exception {
        assertThat(changes("'a':[1,2],'same':1,'spec':{'#7':['x','y']}", "'a':[3],'b':{},'same':1,'spec':{}", false))
                .containsExactly(
                        "a[0]: 1 here, 3 in the backup",
                        "a[1]: 2 here, not set in the backup",
                        "b: not set here, {} in the backup",
                        "spec: differs");
    }

    @Test
    void hidesSecretsAndAppliedConfigurations() throws Exception {
        assertThat(changes("'data':{'a':'x'}", "'data':'y'", true))
                .containsExactly("data: (hidden) here, (hidden) in the backup");
        assertThat(changes("'a':{'" + ObjectEdits.LAST_APPLIED + "':'x'}", "'a':{}", false))
                .singleElement()
                .asString()
                .contains("(hidden)");
    }

    @Test
    void showsALongValueAroundItsDifference() throws Exception {
        String text = "'a':'" + "x".repeat(500) + "VALUE" + "x".repeat(500) + "'";
        assertThat(changes(text.replace("VALUE", "new"), text.replace("VALUE", "old"), false))
                .singleElement()
                .asString()
                .contains("xnewx", "xoldx")
                .hasSizeLessThan(200);
    }

    private static List<String> changes(String live, String backup, boolean secret) throws RefusedException {
        return FieldChanges.between(object(live), object(backup), secret);
    }

    private static KubeObject object(String fields) throws RefusedException {
        return KubeObject.decode(
                "things", ByteString.copyFromUtf8(("{'metadata':{}," + fields + "}").replace('\'', '"')));
    }
}
