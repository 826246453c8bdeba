package boot

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// ReadText reads a file that an editor may have saved with a byte order mark, as plain UTF-8.
func ReadText(path string) ([]byte, error) {
	raw, err := os.ReadFile(path)
	return editorText(raw), err
}

// editorText converts a file saved with a byte order mark (UTF-8 or UTF-16) to plain UTF-8.
func editorText(raw []byte) []byte {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), raw)
	if err != nil {
		return raw // its reader reports where it fails
	}
	return text
}

// decode reads a JSON configuration. Syntax and type errors name their line. strict refuses unknown keys.
func decode(path string, raw []byte, v any, strict bool) error {
	raw = editorText(raw)
	d := json.NewDecoder(bytes.NewReader(raw))
	if strict {
		d.DisallowUnknownFields()
	}
	err := d.Decode(v)
	if err == nil {
		return nil
	}
	offset := int64(len(raw))
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		offset = syntax.Offset - 1
	} else if mistyped, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		offset = mistyped.Offset
	} else if !errors.Is(err, io.ErrUnexpectedEOF) {
		return fmt.Errorf("configuration %s: %w", path, err)
	}
	before := raw[:min(max(offset, 0), int64(len(raw)))]
	return fmt.Errorf("configuration %s, line %d: %w", path, 1+bytes.Count(before, []byte("\n")), err)
}
