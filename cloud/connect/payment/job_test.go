package payment

import (
	"io"
	"testing"
)

func TestARepeatedRefusalIsLoggedOnceAndStaysInTheBacklog(t *testing.T) {
	var j job
	for i, c := range []struct {
		problem error
		logged  bool
	}{
		{errUndated, true}, {errUndated, false}, {errUnmapped, true}, {io.EOF, true}, {io.EOF, true}, {errUnmapped, true},
	} {
		if logged := j.noteProblem(c.problem) != nil; logged != c.logged || j.problem == nil {
			t.Errorf("attempt %d: logged is %v, and the backlog has %v", i, logged, j.problem)
		}
	}
}
