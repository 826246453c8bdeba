package counter

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/prescription/internal/rx"
)

func OfflineKind() care.Kind {
	return rx.OfflineKind.Kind()
}
