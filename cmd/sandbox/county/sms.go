package county

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"
)

// SMS is a message that the simulator has delivered.
type SMS struct {
	At   time.Time `json:"at"`
	To   string    `json:"to"` // masked but for its first and last digits
	Text string    `json:"text"`
}

// IsTo compares the last four digits of a phone number.
func (m SMS) IsTo(number string) bool { return strings.HasSuffix(m.To, number[len(number)-4:]) }

// Messages lists what the SMS simulator has delivered, oldest first.
func (c *County) Messages() ([]SMS, error) {
	raw, err := os.ReadFile(filepath.Join(c.Dir, "sms", "messages.jsonl"))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, fmt.Errorf("read messages: %w", err)
	}
	var all []SMS
	for line := range bytes.Lines(raw) {
		var m SMS
		if json.Unmarshal(line, &m) == nil { // else it is being written
			all = append(all, m)
		}
	}
	return all, nil
}

var signInCode = regexp.MustCompile(`验证码\D*(\d{6})`)

// SignInCode is the newest code that was sent to a phone number. It is an error if there is none.
func (c *County) SignInCode(number string) (string, error) {
	all, err := c.Messages()
	if err != nil {
		return "", err
	}
	for _, m := range slices.Backward(all) {
		if found := signInCode.FindStringSubmatch(m.Text); found != nil && m.IsTo(number) {
			return found[1], nil
		}
	}
	return "", errors.New("no sign-in code was sent")
}
