package archivetest

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"xiangyi/cloud/archive"
)

// Seaweed starts SeaweedFS, an independent S3 server, on loopback with one bucket that has Object Lock.
// It skips the test unless INTEROP is set.
func Seaweed(t *testing.T) archive.S3 {
	t.Helper()
	if os.Getenv("INTEROP") == "" {
		t.Skip("needs SeaweedFS: make interop")
	}
	dir, s := t.TempDir(), archive.S3{Bucket: "county", Prefix: "backups/", Key: "keeper", Secret: "secret", Plain: true}
	weed := exec.CommandContext(t.Context(), "weed", "-logdir="+dir, "server", "-s3", "-dir="+dir, "-ip=127.0.0.1",
		"-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=64", "-volume.max=32",
		"-s3.port.iceberg=0", "-filer.localSocket="+filepath.Join(dir, "f"), "-s3.localSocket="+filepath.Join(dir, "s"))
	weed.Dir, weed.Env = dir, []string{"AWS_ACCESS_KEY_ID=" + s.Key, "AWS_SECRET_ACCESS_KEY=" + s.Secret}
	for _, part := range []string{"master", "volume", "filer", "s3"} {
		port := freePort(t)
		weed.Args = append(weed.Args, fmt.Sprintf("-%s.port=%d", part, port), fmt.Sprintf("-%s.port.grpc=%d", part, freePort(t)))
		s.Endpoint = fmt.Sprintf("127.0.0.1:%d", port) // the last is S3's
	}
	if err := weed.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = weed.Wait() }) // killed with the test's context
	client, err := minio.New(s.Endpoint, &minio.Options{Creds: credentials.NewStaticV4(s.Key, s.Secret, "")})
	if err != nil {
		t.Fatal(err)
	}
	for end := time.Now().Add(2 * time.Minute); time.Now().Before(end); time.Sleep(200 * time.Millisecond) {
		if err = client.MakeBucket(t.Context(), s.Bucket, minio.MakeBucketOptions{ObjectLocking: true}); err == nil {
			return s
		}
	}
	t.Fatalf("SeaweedFS did not start: %v", err)
	return s
}

func freePort(t *testing.T) int {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	return l.Addr().(*net.TCPAddr).Port
}
