package democlock

import (
	"os"
	"testing"
	"time"
)

func TestOnlyDevelopmentBuildsInheritTheOffset(t *testing.T) {
	t.Setenv(variable, "")
	t.Cleanup(func() { offset = 0 })
	if err := Set(time.Now().Add(-time.Hour)); err == nil {
		t.Error("a time in the past was accepted")
	}
	at := time.Now().AddDate(0, 7, 0)
	if err := Set(at); err != nil {
		t.Fatal(err)
	}
	if Now().Before(at) {
		t.Errorf("it is %v, want %v", Now(), at)
	}
	if got := inherited("", os.Getenv(variable)); got != Offset() {
		t.Errorf("a development build inherits %v, want %v", got, Offset())
	}
	if got := inherited("1.2.0", os.Getenv(variable)); got != 0 {
		t.Errorf("a release inherits %v", got)
	}
}
