// Package fhirclient is a small SMART Backend Services client for the sandbox, tests and benchmarks.
package fhirclient

import (
	"cmp"
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/go-jose/go-jose/v4"
	"github.com/go-jose/go-jose/v4/jwt"
)

// NewKey makes an ES384 key pair in PEM.
func NewKey() (private, public string, err error) {
	key, err := ecdsa.GenerateKey(elliptic.P384(), rand.Reader)
	if err != nil {
		return "", "", err
	}
	encode := func(typ string, der []byte) string {
		return string(pem.EncodeToMemory(&pem.Block{Type: typ, Bytes: der}))
	}
	secret, err1 := x509.MarshalPKCS8PrivateKey(key)
	open, err2 := x509.MarshalPKIXPublicKey(key.Public())
	return encode("PRIVATE KEY", secret), encode("PUBLIC KEY", open), errors.Join(err1, err2)
}

// Client talks to one node.
type Client struct {
	Origin string
	ID     string
	Key    string // from NewKey
	Scope  string // empty: everything that is granted
	Token  string // set by SignIn, and good for five minutes

	NoCounts bool // Export asks for a manifest without counts
}

// Claims are those of a fresh client assertion.
func (c *Client) Claims(now time.Time) map[string]any {
	return map[string]any{
		"iss": c.ID, "sub": c.ID, "aud": c.Origin + "/auth/token", "exp": now.Add(time.Minute).Unix(), "jti": rand.Text(),
	}
}

// SignIn gets an access token.
func (c *Client) SignIn(ctx context.Context) error { return c.Assert(ctx, c.Claims(time.Now())) }

// Assert is SignIn with given claims.
func (c *Client) Assert(ctx context.Context, claims map[string]any) error {
	block, _ := pem.Decode([]byte(c.Key))
	if block == nil {
		return errors.New("the client's key is not PEM")
	}
	key, err := x509.ParsePKCS8PrivateKey(block.Bytes)
	if err != nil {
		return err
	}
	signer, err := jose.NewSigner(jose.SigningKey{Algorithm: jose.ES384, Key: key}, nil)
	if err != nil {
		return err
	}
	assertion, err := jwt.Signed(signer).Claims(claims).Serialize()
	if err != nil {
		return err
	}
	var answer struct {
		Token string `json:"access_token"`
	}
	_, err = c.JSON(ctx, http.MethodPost, c.Origin+"/auth/token", url.Values{
		"grant_type":            {"client_credentials"},
		"scope":                 {cmp.Or(c.Scope, "system/*.rs system/Subscription.cruds")},
		"client_assertion_type": {"urn:ietf:params:oauth:client-assertion-type:jwt-bearer"},
		"client_assertion":      {assertion},
	}.Encode(), &answer)
	c.Token = answer.Token
	return err
}

// Do sends JSON or a form to a URL of the node, or to a path under its FHIR base.
func (c *Client) Do(ctx context.Context, method, target, body string) (*http.Response, error) {
	if !strings.HasPrefix(target, c.Origin+"/") {
		target = c.Origin + "/fhir/" + target
	}
	req, err := http.NewRequestWithContext(ctx, method, target, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Authorization", "Bearer "+c.Token)
	if req.Header.Set("Content-Type", "application/x-www-form-urlencoded"); strings.HasPrefix(body, "{") {
		req.Header.Set("Content-Type", "application/fhir+json")
	}
	return http.DefaultClient.Do(req)
}

// Copy is Do for a request that must succeed.
func (c *Client) Copy(ctx context.Context, method, target, body string, to io.Writer) (http.Header, error) {
	resp, err := c.Do(ctx, method, target, body)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	if resp.StatusCode/100 != 2 {
		text, _ := io.ReadAll(resp.Body)
		return nil, fmt.Errorf("HTTP %d: %s", resp.StatusCode, text)
	}
	_, err = io.Copy(to, resp.Body)
	return resp.Header, err
}

// JSON is Copy that decodes the answer.
func (c *Client) JSON(ctx context.Context, method, target, body string, into any) (http.Header, error) {
	var text strings.Builder
	header, err := c.Copy(ctx, method, target, body, &text)
	return header, cmp.Or(err, json.Unmarshal([]byte(text.String()), into))
}

// Export runs a bulk export such as "$export?_type=Encounter", and writes its resources, deletions and warnings.
func (c *Client) Export(ctx context.Context, target string, to io.Writer) (transactionTime string, err error) {
	header, err := c.Copy(ctx, http.MethodGet, target, "", io.Discard)
	if err != nil {
		return "", err
	}
	var manifest struct {
		TransactionTime        string
		Output, Deleted, Error []struct{ URL string }
	}
	status := header.Get("Content-Location")
	if c.NoCounts {
		status += "?counts=false"
	}
	_, err = c.JSON(ctx, http.MethodGet, status, "", &manifest)
	for _, file := range slices.Concat(manifest.Output, manifest.Deleted, manifest.Error) {
		if _, err := c.Copy(ctx, http.MethodGet, file.URL, "", to); err != nil {
			return "", err
		}
	}
	return manifest.TransactionTime, err
}

// Subscribe has matching resources PUT to endpoint/Type/id, and returns the subscription's path.
func (c *Client) Subscribe(ctx context.Context, criteria, endpoint string) (string, error) {
	body, err := json.Marshal(map[string]any{
		"resourceType": "Subscription", "status": "requested", "reason": "demonstration", "criteria": criteria,
		"channel": map[string]string{"type": "rest-hook", "endpoint": endpoint, "payload": "application/fhir+json"},
	})
	var created struct{ ID string }
	if err == nil {
		_, err = c.JSON(ctx, http.MethodPost, "Subscription", string(body), &created)
	}
	return "Subscription/" + created.ID, err
}
