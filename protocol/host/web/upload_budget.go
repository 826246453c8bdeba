package web

import (
	"net/http"
	"sync"

	"xiangyi/protocol"
)

// Limits of uploads in progress. Only bytes that have arrived count, so a slow sender holds little. One person leaves
// room for a largest file at their own address, and one address for everybody else.
const (
	uploadsPerPerson    = 3 // pictures are decoded one at a time
	uploadingPerPerson  = maxFile
	uploadingPerAddress = 2 * maxFile
	maxUploading        = 3 * maxFile
)

// The memory limit is the process's, so all its channels share these.
var (
	uploads, uploading usage
	// longUpload is separate from the budget for photos, which one such upload would use up for its whole duration.
	longUpload sync.Mutex
)

// reservation is what one request holds of the upload budget. It holds nothing until a file's first byte.
type reservation struct {
	long          bool
	slots, memory []share
	bytes         int64
}

func newReservation(r *http.Request, who Session, f Files) *reservation {
	return &reservation{
		long:   f.Timeout > 0,
		slots:  sharesOf(r, who, uploadsPerPerson, 0, 0),
		memory: sharesOf(r, who, max(uploadingPerPerson, f.Most), uploadingPerAddress, maxUploading),
	}
}

// grow reserves n more bytes. A refusal releases all that was reserved.
func (v *reservation) grow(n int64) error {
	if v.long {
		if v.bytes == 0 && !longUpload.TryLock() {
			return protocol.Refuse("uploads-busy", "正在接收另一个大文件，请过几分钟再传")
		}
		v.bytes += n
		return nil
	}
	if v.bytes == 0 && !uploads.take(1, v.slots) {
		return protocol.Refuse("uploads-busy", "您还有文件正在上传，请等传完再试")
	}
	if !uploading.take(n, v.memory) {
		uploads.release(1, v.slots)
		uploading.release(v.bytes, v.memory)
		v.bytes = 0
		return protocol.Refuse("uploads-busy", "正在处理其他文件，请过几秒再传一次")
	}
	v.bytes += n
	return nil
}

func (v *reservation) release() {
	switch {
	case v.bytes == 0:
	case v.long:
		longUpload.Unlock()
	default:
		uploads.release(1, v.slots)
		uploading.release(v.bytes, v.memory)
	}
	v.bytes = 0
}
