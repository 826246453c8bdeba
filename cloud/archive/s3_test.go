package archive

import (
	"testing"
	"time"
)

func TestBucketAddressStyle(t *testing.T) {
	for _, c := range []struct{ endpoint, style, host string }{
		{"oss-cn-shenzhen.aliyuncs.com", "", "county.oss-cn-shenzhen.aliyuncs.com"},
		{"oss-cn-shenzhen.aliyuncs.com:443", "", "county.oss-cn-shenzhen.aliyuncs.com"},
		{"cos.ap-guangzhou.myqcloud.com:443", "", "county.cos.ap-guangzhou.myqcloud.com"},
		{"cos.ap-guangzhou.myqcloud.com", "path", "cos.ap-guangzhou.myqcloud.com"},
		{"s3.example:9000", "", "s3.example"},
		{"s3.example:9000", "virtual", "county.s3.example"},
	} {
		p, err := S3{Endpoint: c.endpoint, Style: c.style, Bucket: "county", Key: "k", Secret: "s"}.open()
		if err != nil {
			t.Fatal(err)
		}
		// With the region known, presigning only computes the address and sends nothing.
		u, err := p.(*bucket).client.PresignedGetObject(t.Context(), "county", "n1", time.Minute, nil)
		if err != nil || u.Hostname() != c.host {
			t.Errorf("%+v: %v, %v", c, u, err)
		}
	}
	if _, err := (S3{Endpoint: "s3.example", Style: "dns"}).open(); err == nil {
		t.Error("an unknown style is accepted")
	}
}
