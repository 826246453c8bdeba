package disclosure

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
	"xiangyi/protocol/clinical"
)

// partKinds are the records of the same ID that hold a document's text.
var partKinds = map[protocol.Kind][]protocol.Kind{
	"transfer":     {"referral", "referral-summary"},
	"consult-case": {"consult-invitation", "consult-opinion"},
}

// isProtected reports whether a record or one of its parts is specially protected.
func isProtected(r protocol.Reader, ref protocol.Ref) (bool, error) {
	if ref.IsZero() {
		return false, nil
	}
	announced, err := ProtectionAnnounced(r, ref)
	if err != nil {
		return false, err
	}
	if announced {
		return true, nil
	}
	for _, kind := range append([]protocol.Kind{ref.Kind}, partKinds[ref.Kind]...) {
		rec, err := r.Get(protocol.Ref{Kind: kind, ID: ref.ID})
		if errors.Is(err, protocol.ErrNotFound) {
			continue
		}
		if err != nil {
			return false, err
		}
		if care.Locked(&rec) {
			return true, nil
		}
	}
	return false, nil
}

// Screen replaces free text that points to a protected condition, in a message that is sent whatever its remarks say.
func Screen(text string) string {
	if care.Nameable(text) != text {
		return care.Withheld
	}
	return text
}

// ProtectedCode reports whether an ICD-10 code is that of a specially protected condition.
func ProtectedCode(code string) bool { return len(clinical.ProtectedTerms(code, true)) > 0 }

// InClaim reports whether a diagnosis goes to the insurer. A protected one does only if the claim rests on it.
func InClaim(code string, principal, ofCover bool) bool {
	return principal || ofCover || !ProtectedCode(code)
}
