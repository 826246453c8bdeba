package connecttest

import (
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/pem"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"xiangyi/protocol/care/service/oversight/subscribers"
)

// TestInteropFHIR has HAPI FHIR sign in with RS384, page, export and subscribe, and validate all that it receives.
// It also validates the resources of xyctl export.
func TestInteropFHIR(t *testing.T) {
	if os.Getenv("INTEROP") != "1" {
		t.Skip("set INTEROP=1; needs Java 17 and Maven")
	}
	f, dir := setUp(t), t.TempDir()
	run := func(program string, args ...string) string {
		cmd := exec.CommandContext(t.Context(), program, args...)
		cmd.Dir = "../interop/fhir"
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", program, err, out)
		}
		return string(out)
	}
	run("mvn", "-q", "-B", "org.apache.maven.plugins:maven-dependency-plugin:3.6.1:build-classpath",
		"-Dmdep.outputFile="+filepath.Join(dir, "classpath"))
	classpath, err := os.ReadFile(filepath.Join(dir, "classpath"))
	f.must(err)

	f.testEveryType()
	f.testLockedRecords() // for deletions
	summaries := f.testSummary()
	f.testReading()    // for stopped lines, returns, infusions and herbs
	second := setUp(t) // so that the history which HAPI pages stays as it is
	second.testReading()
	own := second.testOwnExport()
	masked, _ := f.export(f.drugsClient(), "$export")
	unnamed, _ := f.export(f.approve(f.register("minimal", "", "diseases records prescriptions results"), "duty"), "$export")
	named, _ := f.export(f.demo, "$export") // with the clinicians, whom the grant below masks
	others := summaries + named + masked + unnamed + own + f.expect(f.demo, 400, "Patient?x")
	f.must(os.WriteFile(filepath.Join(dir, "other.ndjson"), []byte(others), 0o600))
	grants := "medicines-in-use " + strings.Join(read[subscribers.Client](f, subscribers.ClientRef("demo")).Reads, " ")
	all, _ := f.export(f.signIn(f.register("demo", unusedEndpoint, grants)), "$export")

	key, err := rsa.GenerateKey(rand.Reader, 2048)
	f.must(err)
	der, err := x509.MarshalPKCS8PrivateKey(key)
	f.must(err)
	f.must(os.WriteFile(filepath.Join(dir, "key.der"), der, 0o600))
	f.publicKey = string(pem.EncodeToMemory(&pem.Block{Type: "RSA PUBLIC KEY", Bytes: x509.MarshalPKCS1PublicKey(&key.PublicKey)}))
	f.register("demo", unusedEndpoint, grants)

	out := run("java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xms1g", "-cp", string(classpath), "Check.java",
		f.demo.Origin+"/fhir", dir, fmt.Sprint(f.Now().Unix()), unusedEndpoint)
	t.Log(out)
	f.contains(out, fmt.Sprintf("paged and exported %d resources", strings.Count(all, "\n")))
}
