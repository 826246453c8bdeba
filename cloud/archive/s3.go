package archive

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
)

// S3 names a bucket of a store that speaks S3: a provider's, or one of the county's own.
type S3 struct {
	Endpoint string // host:port
	Bucket   string
	Prefix   string // before each name: "xiangyi/"
	Region   string // empty: us-east-1, which stores of one's own take
	Key      string
	Secret   string
	Root     *x509.CertPool // whom the store's certificate is from; nil: whom this machine trusts
	Plain    bool           // without TLS: on one machine only
	Style    string         // of bucket addresses: "path" or "virtual"; empty: by the endpoint
}

// bucket is a Place in a store.
type bucket struct {
	S3
	client    *minio.Client
	inner     bool         // made by Within
	announced atomic.Int64 // the size that Room was last asked for
}

const (
	// partSize is how much of a file is in memory, and sent in one request, unless it needs larger parts.
	partSize = 8 << 20
	// maxParts stays under the 10,000 that a store takes.
	maxParts = 9000
)

// lookup chooses the address style. The library recognises Alibaba OSS and Amazon, but not Tencent COS.
func (s S3) lookup() (minio.BucketLookupType, error) {
	host, _, _ := strings.Cut(s.Endpoint, ":")
	switch {
	case s.Style == "path":
		return minio.BucketLookupPath, nil
	case s.Style == "virtual", s.Style == "" && strings.HasSuffix(host, ".myqcloud.com"):
		return minio.BucketLookupDNS, nil
	case s.Style == "":
		return minio.BucketLookupAuto, nil
	}
	return 0, fmt.Errorf("archive: style is %q, want path or virtual", s.Style)
}

func (s S3) open() (Place, error) {
	if s.Region == "" {
		s.Region = "us-east-1"
	}
	lookup, err := s.lookup()
	if err != nil {
		return nil, err
	}
	o := &minio.Options{Creds: credentials.NewStaticV4(s.Key, s.Secret, ""), Secure: !s.Plain, Region: s.Region, BucketLookup: lookup}
	if s.Root != nil {
		t, err := minio.DefaultTransport(true)
		if err != nil {
			return nil, fmt.Errorf("archive: %w", err)
		}
		t.TLSClientConfig = &tls.Config{RootCAs: s.Root, MinVersion: tls.VersionTLS12}
		o.Transport = http.RoundTripper(t)
	}
	client, err := minio.New(s.Endpoint, o)
	if err != nil {
		return nil, fmt.Errorf("archive: %w", err)
	}
	return &bucket{S3: s, client: client}, nil
}

// Room implements Place: a store does not say. A file of over 80 GB must be announced here before its first byte, so
// that its parts are large enough.
func (b *bucket) Room(size int64) error {
	if !b.inner { // photos ask for the records' reserve too
		b.announced.Store(size)
	}
	return nil
}

// Put implements Place. A file that is not written to its end is never one in the store.
func (b *bucket) Put(ctx context.Context, name string, write func(io.Writer) error) error {
	out, in := io.Pipe()
	written := make(chan error, 1)
	go func() {
		err := write(in)
		in.CloseWithError(err)
		written <- err
	}()
	err := b.send(ctx, b.Prefix+name, out)
	out.CloseWithError(errors.Join(err, io.ErrClosedPipe)) // nobody reads any more
	if cause := <-written; cause != nil && err == nil {
		err = cause
	}
	return b.failed("write "+name, err)
}

// send uploads what it reads: in one request when it is small, as photos are.
func (b *bucket) send(ctx context.Context, key string, in io.Reader) error {
	// Buckets with Object Lock refuse uploads without a digest.
	o := minio.PutObjectOptions{ContentType: "application/octet-stream", SendContentMd5: true}
	start, err := io.ReadAll(io.LimitReader(in, partSize))
	if err != nil {
		return err
	}
	o.PartSize = uint64(max(partSize, b.announced.Load()/maxParts))
	in, size := io.MultiReader(bytes.NewReader(start), in), int64(-1)
	if len(start) < partSize {
		in, size = bytes.NewReader(start), int64(len(start))
	}
	_, err = b.client.PutObject(ctx, b.Bucket, key, in, size, o)
	return err
}

// failed says what happened to whom, and what a person may do about it.
func (b *bucket) failed(what string, err error) error {
	if err == nil {
		return nil
	}
	switch answer := minio.ToErrorResponse(err); answer.Code {
	case minio.NoSuchKey:
		return fmt.Errorf("archive: %s: %w in %s", what, fs.ErrNotExist, b)
	case minio.NoSuchBucket:
		return fmt.Errorf("archive: %s: there is no bucket %q at %s: make it, or name another", what, b.Bucket, b.Endpoint)
	case minio.AccessDenied, "InvalidAccessKeyId", "SignatureDoesNotMatch":
		return fmt.Errorf("archive: %s: %s refuses the key (%s): check it, and that it may read, write, list and remove", what, b.Endpoint, answer.Code)
	}
	return fmt.Errorf("archive: %s: %w", what, err)
}

// Open implements Place.
func (b *bucket) Open(ctx context.Context, name string) (io.ReadCloser, error) {
	o, err := b.client.GetObject(ctx, b.Bucket, b.Prefix+name, minio.GetObjectOptions{})
	if err == nil {
		_, err = o.Stat() // nothing was asked before
	}
	if err != nil {
		return nil, b.failed("read "+name, err)
	}
	return o, nil
}

// Names implements Place.
func (b *bucket) Names(ctx context.Context, prefix string) ([]string, error) {
	sizes, err := b.sizes(ctx, prefix)
	return slices.Sorted(maps.Keys(sizes)), err
}

func (b *bucket) sizes(ctx context.Context, prefix string) (map[string]int64, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	sizes := map[string]int64{}
	for o := range b.client.ListObjects(ctx, b.Bucket, minio.ListObjectsOptions{Prefix: b.Prefix + prefix}) {
		if o.Err != nil {
			return nil, b.failed("list", o.Err)
		}
		if name := strings.TrimPrefix(o.Key, b.Prefix); !strings.Contains(name, "/") {
			sizes[name] = o.Size
		}
	}
	return sizes, nil
}

// Remove implements Place.
func (b *bucket) Remove(ctx context.Context, name string) error {
	return b.failed("remove "+name, b.client.RemoveObject(ctx, b.Bucket, b.Prefix+name, minio.RemoveObjectOptions{}))
}

// Sweep implements Place.
func (b *bucket) Sweep(ctx context.Context, prefix string) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	for u := range b.client.ListIncompleteUploads(ctx, b.Bucket, b.Prefix+prefix, true) {
		err := u.Err
		if err == nil {
			err = b.client.RemoveIncompleteUpload(ctx, b.Bucket, u.Key)
		}
		if err != nil {
			return b.failed("sweep", err)
		}
	}
	return nil
}

// Within implements Place.
func (b *bucket) Within(name string) Place {
	inner := &bucket{S3: b.S3, client: b.client, inner: true}
	inner.Prefix += name + "/"
	return inner
}

func (b *bucket) String() string { return "s3://" + b.Endpoint + "/" + b.Bucket + "/" + b.Prefix }
