package contracts

import (
	"io"
	"net/http"
	"strings"
)

// exchange is an HTTP request and its response.
type exchange struct {
	Method, URL       string
	Webhook           string // its name in the contract, if it is one
	BadRequest        bool   // wrong on purpose, so only the response is validated
	Status            int
	Request, Response content
}

type content struct {
	Header http.Header
	Body   string
}

// altered returns a copy with a text replaced in the URL and both bodies.
func (e exchange) altered(from, to string) exchange {
	for _, text := range []*string{&e.URL, &e.Request.Body, &e.Response.Body} {
		*text = strings.ReplaceAll(*text, from, to)
	}
	return e
}

// httpTap is a transport that records its exchanges.
type httpTap struct {
	recording[exchange]
	next http.Transport
}

func (tap *httpTap) RoundTrip(r *http.Request) (*http.Response, error) {
	request, err := capture(r.Header, &r.Body)
	if err != nil {
		return nil, err
	}
	resp, err := tap.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	response, err := capture(resp.Header, &resp.Body)
	if err != nil {
		return nil, err
	}
	tap.add(exchange{Method: r.Method, URL: r.URL.String(), Status: resp.StatusCode, Request: request, Response: response})
	return resp, nil
}

// capture reads a body and replaces it with a copy.
func capture(header http.Header, body *io.ReadCloser) (content, error) {
	c := content{Header: header.Clone()}
	if *body == nil {
		return c, nil
	}
	defer (*body).Close()
	raw, err := io.ReadAll(*body)
	c.Body = string(raw)
	*body = io.NopCloser(strings.NewReader(c.Body))
	return c, err
}
