package main

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"net"
	"strings"

	"xiangyi/cmd/sandbox/formclient"
	"xiangyi/protocol/care"
)

// clerk sends one form again and again over a connection of its own, and reads no more of an answer than
// it must: the station is measured, and whoever asks shares the processors with it.
type clerk struct {
	conn    net.Conn
	answers *bufio.Reader
	head    string // of each request, up to the length of its form
}

// newClerk continues the session that a browser has at a desk.
func newClerk(desk string, b *formclient.Browser) (*clerk, error) {
	var cookies []string
	for _, k := range b.Cookies() {
		cookies = append(cookies, k.Name+"="+k.Value)
	}
	conn, err := net.Dial("tcp", desk)
	if err != nil {
		return nil, err
	}
	return &clerk{conn, bufio.NewReader(conn), "POST /do/exam.enter HTTP/1.1\r\nHost: " + desk + "\r\nCookie: " + strings.Join(cookies, "; ") +
		"\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: "}, nil
}

// save enters one spot check, and waits until it is saved.
func (c *clerk) save(person care.ID, key string) error {
	form := "key=" + key + "&person=" + string(person) + "&technique=counted&systolic=128&diastolic=82&pulse=74&next=%2F"
	if _, err := fmt.Fprintf(c.conn, "%s%d\r\n\r\n%s", c.head, len(form), form); err != nil {
		return err
	}
	status, err := c.answers.ReadSlice('\n')
	if err != nil {
		return err
	}
	if !bytes.HasPrefix(status, []byte("HTTP/1.1 303 ")) { // to the next page, which is not asked for
		return fmt.Errorf("exam.enter: %s", bytes.TrimSpace(status))
	}
	for empty := false; ; {
		line, err := c.answers.ReadSlice('\n')
		switch {
		case err != nil:
			return err
		case len(line) > 2:
			empty = empty || bytes.EqualFold(line, []byte("Content-Length: 0\r\n"))
		case !empty:
			return fmt.Errorf("exam.enter: %w: an answer with a body", io.ErrUnexpectedEOF)
		default:
			return nil
		}
	}
}

func (c *clerk) Close() error { return c.conn.Close() }
