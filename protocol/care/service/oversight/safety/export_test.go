package safety

import (
	"time"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

// Service is the service without photos.
func Service(looked func(r protocol.Reader, who care.ID, day time.Time) ([]care.ID, error)) care.Service {
	return WithPhotos(looked, func(*care.Deed, care.ID, care.Blob) (care.ID, error) {
		return "", protocol.Refuse("no-photos", "这里不能上传照片").OnField("photo")
	})
}
