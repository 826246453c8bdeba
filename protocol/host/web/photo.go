package web

import (
	"errors"
	"runtime/debug"
	"sync"
	"sync/atomic"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/picture"
)

// maxUploading bounds the bytes of uploads in progress. A single larger upload is let in alone.
const maxUploading = 26 << 20

// The memory limit is the process's, so all its channels share these.
var (
	decoding  sync.Mutex
	uploading atomic.Int64
)

// admitUpload reserves memory for a request body of the given length, or of limit if that is unknown.
func admitUpload(length, limit int64) (release func(), err error) {
	if length < 0 || length > limit {
		length = limit
	}
	release = func() { uploading.Add(-length) }
	if total := uploading.Add(length); total > maxUploading && total > length {
		release()
		return nil, protocol.Refuse("uploads-busy", "正在处理其他文件，请过几秒再传一次")
	}
	return release, nil
}

// normalPhoto converts an uploaded picture, one at a time, or refuses it with the reason and what to do.
func normalPhoto(field string, raw []byte) ([]byte, error) {
	decoding.Lock()
	defer decoding.Unlock()
	defer debug.FreeOSMemory() // the next picture must not be decoded beside this one's pixels
	data, err := picture.Normal(raw)
	if err == nil {
		return data, nil
	}
	if size, ok := errors.AsType[picture.SizeError](err); ok {
		return nil, protocol.Refuse("file-too-large", "照片的像素太多（%d × %d）。请关掉相机的高像素模式再拍，或截图后上传",
			size.Width, size.Height).OnField(field)
	}
	if format := picture.Unsupported(raw); format != "" {
		return nil, protocol.Refuse("not-a-picture",
			"不支持 %s 格式。请截图后上传，或另存为 JPEG；iPhone 可在“设置 → 相机 → 格式”里选“兼容性最佳”", format).OnField(field)
	}
	return nil, protocol.Refuse("not-a-picture", "这个文件不是能看的照片，请重新拍一张").OnField(field)
}
