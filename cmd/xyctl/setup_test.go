package main

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

func TestStartDoesNotTakeAnotherProgramsAnswer(t *testing.T) {
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer other.Close()
	d := newDesk(t)
	d.write("cloud.json", fmt.Sprintf(`{"ops": %q}`, other.Listener.Addr()))
	err := startPrograms(io.Discard, []string{"--dir", d.path(".")})
	if err == nil || !strings.Contains(err.Error(), `change "ops"`) {
		t.Errorf("got %v", err)
	}
}
