package identity

import (
	"context"

	"xiangyi/protocol/care"
)

// ByPassword signs in a member of staff, in a role or in their first one.
func ByPassword(ctx context.Context, door Door, terminal care.ID, login, password string, role care.Role) (Session, error) {
	return ByBoth(ctx, door, terminal, Claim{Name: login, Text: password}, role)
}
