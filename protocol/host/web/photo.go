package web

import (
	"errors"
	"runtime/debug"
	"sync"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/picture"
)

// decoding is shared by all channels, because the memory limit is the process's.
var decoding sync.Mutex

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
