package web

import (
	"net/http"

	"xiangyi/protocol"
)

// voiceField is the form field whose file is a voice message instead of a photo.
const voiceField = "voice"

const (
	minVoiceBytes = 256 // less is a header without sound
	maxVoiceBytes = 2 << 20
)

// voiceTypes maps sniffed containers that browsers record or play to the type under which they are served.
var voiceTypes = map[string]string{
	"video/webm":      "audio/webm",
	"application/ogg": "audio/ogg",
	"audio/wave":      "audio/wav",
	"audio/mpeg":      "audio/mpeg",
}

// voiceType checks the container only: the audio is stored as it came and never decoded here.
func voiceType(raw []byte) (string, error) {
	switch known := voiceTypes[http.DetectContentType(raw)]; {
	case len(raw) > maxVoiceBytes:
		return "", protocol.Refuse("file-too-large", "录音超过 2 MB，请分成几段").OnField(voiceField)
	case len(raw) < minVoiceBytes:
	case known != "":
		return known, nil
	case raw[0] == 0xff && raw[1]&0xe6 == 0xe2: // a layer III frame without an ID3 tag
		return "audio/mpeg", nil
	case string(raw[4:8]) == "ftyp" && mp4Brands[string(raw[8:11])]:
		return "audio/mp4", nil
	}
	return "", protocol.Refuse("not-audio", "这段录音放不出来，请重新录").OnField(voiceField)
}

// mp4Brands are prefixes of major brands. HEIC photos use the same container under other brands.
var mp4Brands = map[string]bool{"M4A": true, "iso": true, "mp4": true}

func (h *Host) stageVoice(raw []byte) (map[string]string, stagedFile, error) {
	mediaType, err := voiceType(raw)
	if err != nil {
		return nil, stagedFile{}, err
	}
	return h.stageBlob(voiceField, mediaType, raw, protocol.Refuse("no-space", "存储空间不够，暂时存不了录音，请改用文字"))
}
