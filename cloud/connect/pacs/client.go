// Package pacs fetches previews of a report's images from the hospital's PACS, with QIDO-RS and WADO-RS. It asks only
// the configured address: URLs in messages and responses are never followed.
package pacs

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"os"
	"strings"
	"time"
	"unicode"

	"xiangyi/cloud/connect/internal/httpcall"
)

const maxResponse = 8 << 20

// Config is hospital.pacs in a node's configuration.
type Config struct {
	URL               string `json:"url"`               // the DICOMweb root
	CA                string `json:"ca"`                // PEM file; empty: the system's roots
	AuthorizationFile string `json:"authorizationFile"` // holds the value of the Authorization header
}

// Client speaks DICOMweb to one PACS.
type Client struct {
	base          string
	authorization string
	http          *http.Client
}

// Open checks the configuration and reads its files. An empty configuration gives a nil Client.
func Open(c Config) (*Client, error) {
	if c == (Config{}) {
		return nil, nil
	}
	base, err := httpcall.BaseURL(c.URL)
	if err != nil {
		return nil, fmt.Errorf("url: %w", err)
	}
	out, trust := &Client{base: base, http: httpcall.Client()}, &tls.Config{}
	out.http.Transport = &http.Transport{TLSClientConfig: trust, IdleConnTimeout: time.Minute}
	if c.CA != "" {
		pem, err := os.ReadFile(c.CA)
		if err != nil {
			return nil, fmt.Errorf("ca: %w", err)
		}
		if trust.RootCAs = x509.NewCertPool(); !trust.RootCAs.AppendCertsFromPEM(pem) {
			return nil, errors.New("ca: the file holds no PEM certificate")
		}
	}
	if c.AuthorizationFile != "" {
		raw, err := os.ReadFile(c.AuthorizationFile)
		if err != nil {
			return nil, fmt.Errorf("authorizationFile: %w", err)
		}
		out.authorization = strings.TrimSpace(strings.TrimPrefix(string(raw), "\ufeff"))
		if len(strings.Fields(out.authorization)) != 2 || strings.ContainsFunc(out.authorization, unicode.IsControl) {
			return nil, errors.New(`authorizationFile: want one line, "Basic ..." or "Bearer ..."`)
		}
	}
	return out, nil
}

type statusError int

func (s statusError) Error() string { return fmt.Sprintf("HTTP status %d", int(s)) }

var errTooLarge = errors.New("response exceeds 8 MiB")

// get returns errors without the URL or the body, which may identify a patient.
func (c *Client) get(ctx context.Context, path string, query url.Values, accept string) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.base+path, nil)
	if err != nil {
		return nil, httpcall.WithoutURL(err)
	}
	// Orthanc 1.10 decodes no escapes, so what is legal in a query stays as it is.
	req.URL.RawQuery = strings.NewReplacer("+", "%20", "%2C", ",", "%2F", "/", "%3A", ":").Replace(query.Encode())
	req.Header.Set("Accept", accept)
	if c.authorization != "" {
		req.Header.Set("Authorization", c.authorization)
	}
	resp, err := c.http.Do(req)
	if err != nil {
		return nil, httpcall.WithoutURL(err)
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK && resp.StatusCode != http.StatusNoContent {
		return nil, statusError(resp.StatusCode)
	}
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxResponse+1))
	if len(body) > maxResponse {
		return nil, errTooLarge
	}
	return body, err
}

func (c *Client) search(ctx context.Context, path string, query url.Values, fields ...string) (out []dataset, err error) {
	query.Set("includefield", strings.Join(fields, ","))
	body, err := c.get(ctx, path, query, "application/dicom+json")
	if err == nil && len(body) > 0 && json.Unmarshal(body, &out) != nil {
		return nil, errors.New("response is not DICOM JSON")
	}
	return out, err
}
