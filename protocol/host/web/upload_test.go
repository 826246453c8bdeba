package web

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// pipeListener accepts in-memory connections, whose deadlines follow fake time.
type pipeListener chan net.Conn

func (l pipeListener) Addr() net.Addr { return &net.TCPAddr{} }
func (l pipeListener) Close() error   { close(l); return nil }

func (l pipeListener) Accept() (net.Conn, error) {
	if c, ok := <-l; ok {
		return c, nil
	}
	return nil, net.ErrClosed
}

// trickle uploads a form of 86 bytes, pausing before each.
func trickle(ctx context.Context, files Files, pause time.Duration) error {
	client, server := net.Pipe()
	defer client.Close()
	l, result := make(pipeListener, 1), make(chan error, 1)
	l <- server
	serve := Serve(l, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		budget := newReservation(r, Session{}, files)
		defer budget.release()
		_, err := files.receive(w, r, maxForm, budget)
		if err == nil {
			err = protocol.Pause(r.Context(), 5*time.Minute) // replication to slow nodes
		}
		result <- err
	}), 0)
	go serve(ctx)
	_, err := io.WriteString(client,
		"POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 86\r\nContent-Type: multipart/form-data; boundary=b\r\n\r\n")
	form := strings.NewReader("--b\r\nContent-Disposition: form-data; name=f; filename=f\r\n\r\n123456789012345678\r\n--b--\r\n")
	for err == nil {
		select {
		case err := <-result:
			return err
		case <-time.After(pause):
			_, err = io.CopyN(client, form, 1)
		}
	}
	return <-result
}

func TestSlowUploadLastsWhileBytesArrive(t *testing.T) {
	for _, tt := range []struct {
		name           string
		timeout, pause time.Duration
		ok             bool
	}{
		{"slow package", time.Hour, 7 * time.Second, true},
		{"stalled package", time.Hour, 61 * time.Second, false},
		{"endless package", time.Minute, 7 * time.Second, false},
		{"slow photo", 0, 3 * time.Second, true},
		{"endless photo", 0, 7 * time.Second, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			err := trickle(t.Context(), Files{Most: 100, Long: tooBig(), Timeout: tt.timeout}, tt.pause)
			why, refused := protocol.AsRefusal(err)
			if tt.ok && err != nil || !tt.ok && (!refused || why.Code != "upload-interrupted") {
				t.Errorf("%s: %v", tt.name, err)
			}
		})
	}
}

func reserve(t *testing.T, person care.ID, address string, files Files, n int64) error {
	r := httptest.NewRequest(http.MethodPost, "/", nil)
	r.RemoteAddr = address + ":1"
	budget := newReservation(r, Session{ID: "s", Actor: care.Actor{ID: person, Role: care.Resident}}, files)
	t.Cleanup(budget.release)
	return budget.grow(n)
}

func TestLongUploadExcludesAnotherButNoPhoto(t *testing.T) {
	long := Files{Most: 2 * maxUploading, Timeout: time.Hour}
	for _, files := range []Files{long, {Most: 1}} {
		if err := reserve(t, "p1", "192.0.2.1", files, files.Most); err != nil {
			t.Fatal(err)
		}
	}
	if reserve(t, "p2", "192.0.2.2", long, 1) == nil {
		t.Error("a second long upload was admitted")
	}
}

func TestUploadSharesLeaveRoomForOthers(t *testing.T) {
	for i, step := range []struct {
		person  care.ID
		address string
		bytes   int64
		ok      bool
	}{
		{"p1", "192.0.2.1", maxFile, true},
		{"p1", "192.0.2.9", 1, false}, // the person's share
		{"p2", "192.0.2.1", maxFile, true},
		{"p3", "192.0.2.1", 1, false}, // the address's
		{"p3", "192.0.2.2", 1, true},
		{"p3", "192.0.2.2", 1, true},
		{"p3", "192.0.2.2", 1, true},
		{"p3", "192.0.2.2", 1, false}, // a fourth at once
		{"p4", "192.0.2.3", maxFile - 3, true},
		{"p5", "192.0.2.4", 1, false}, // the process's
	} {
		if err := reserve(t, step.person, step.address, Files{Most: maxFile}, step.bytes); (err == nil) != step.ok {
			t.Errorf("step %d: %v", i, err)
		}
	}
}
