package counter

import (
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/service/medicines/prescription/internal/rx"
)

func OfflineKind() care.Kind {
	return rx.OfflineKind.Kind()
}
