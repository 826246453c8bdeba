package scripted

import (
	"fmt"
	"path"
	"runtime"
	"strings"
)

// failure is the value of the panic that ends a step.
type failure struct {
	err  error
	line string // of the script
}

// Check ends the step unless err is nil.
func Check(err error) {
	if err != nil {
		panic(failure{err, scriptLine()})
	}
}

// Must is Check for a call that also returns a value.
func Must[T any](value T, err error) T {
	Check(err)
	return value
}

// Failf ends the step.
func Failf(format string, args ...any) { Check(fmt.Errorf(format, args...)) }

// Expect ends the step unless two values are equal.
func Expect[T comparable](what string, got, want T) {
	if got != want {
		Failf("%s: got %v, want %v", what, got, want)
	}
}

// Contains ends the step unless a text has all the words.
func Contains(what, text string, words ...string) {
	for _, w := range words {
		if !strings.Contains(text, w) {
			Failf("%s does not say %q: %.1500s", what, w, text)
		}
	}
}

// Try plays part of a script, and returns its failure.
func Try(play func()) error { return catch(play).err }

func catch(play func()) (f failure) {
	defer func() {
		switch r := recover().(type) {
		case nil:
		case failure:
			f = r
		default:
			panic(r)
		}
	}()
	play()
	return failure{}
}

// scriptLine is the position of the nearest caller outside this package.
func scriptLine() string {
	_, own, _, _ := runtime.Caller(0)
	for depth := 1; ; depth++ {
		_, file, line, _ := runtime.Caller(depth) // empty above the stack
		if path.Dir(file) != path.Dir(own) {
			return fmt.Sprintf("%s:%d", path.Base(file), line)
		}
	}
}
