package broker

import (
	"bufio"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"io"
	"strings"
)

// MQTT 3.1.1 cannot refuse a PUBLISH, so a message on a forbidden topic would be acknowledged and lost. Instead it is
// rerouted to {sender's prefix}vitals/rerouted/{original topic in base64}. There it is stored like any reading, and
// carries the authenticated sender even when several devices have the same topic in their firmware.

const (
	reroutedLevels = "vitals/rerouted/"
	maxTopic       = 512 // bytes of an original topic that are kept

	packetPublish = 3 // MQTT 3.1.1, section 2.2.1
	flagRetain    = 1
)

var errMalformed = errors.New("malformed MQTT packet")

// OriginalTopic returns the topic on which a device published a message that the broker rerouted.
func OriginalTopic(topic string) (original string, rerouted bool) {
	_, encoded, rerouted := strings.Cut(topic, "/"+reroutedLevels)
	raw, err := base64.RawURLEncoding.DecodeString(encoded)
	return string(raw), rerouted && err == nil
}

// ResentSession stands in a reading's topic, in place of a session, if the device set the DUP flag. The server does
// not store that flag, and without a clock it is the only sign of a delay.
const ResentSession = "-resent"

func markResent(prefix, topic string) string {
	switch rest := strings.TrimPrefix(topic, prefix); {
	case rest == "vitals/-":
		return prefix + "vitals/" + ResentSession
	case strings.HasPrefix(rest, reroutedLevels):
		return prefix + "vitals/" + ResentSession + "/" + rest
	}
	return topic
}

// conventional reports whether a topic is one that the station reads under a device's prefix.
func conventional(prefix, topic string) bool {
	rest, own := strings.CutPrefix(topic, prefix)
	switch kind, id, nested := strings.Cut(rest, "/"); kind {
	case "birth", "status", "hb":
		return own && !nested
	case "vitals", "reply":
		const allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"
		return own && id != "" && len(id) <= 64 && strings.Trim(id, allowed) == ""
	}
	return false
}

// forward copies a client's packets to the server. After CONNECT it waits for the client's topic prefix.
func forward(server io.Writer, client io.Reader, down *downstream, admitted <-chan string, closed <-chan struct{}) error {
	in, out := bufio.NewReader(client), bufio.NewWriter(server)
	if err := forwardPacket(out, in, down, ""); err != nil {
		return err
	}
	select {
	case <-closed:
		return io.EOF
	case prefix := <-admitted:
		for {
			if err := forwardPacket(out, in, down, prefix); err != nil {
				return err
			}
		}
	}
}

func readHeader(in *bufio.Reader) (first byte, left uint64, err error) {
	if first, err = in.ReadByte(); err != nil {
		return 0, 0, err
	}
	if left, err = binary.ReadUvarint(in); err != nil { // MQTT's "remaining length" has the same encoding
		return 0, 0, err
	}
	if left > 2*maxPayload {
		return 0, 0, errMalformed
	}
	return first, left, nil
}

// forwardPacket streams one packet, and leaves its validation to the server. An empty prefix changes nothing.
func forwardPacket(out *bufio.Writer, in *bufio.Reader, down *downstream, prefix string) error {
	first, left, err := readHeader(in)
	if err != nil {
		return err
	}
	if first == firstPubrel && prefix != "" {
		return down.complete(in, left)
	}
	var field []byte
	if first>>4 == packetPublish && prefix != "" {
		topic, err := readTopic(in, left)
		if err != nil {
			return err
		}
		left -= uint64(2 + len(topic))
		if !conventional(prefix, topic) {
			topic = prefix + reroutedLevels + base64.RawURLEncoding.EncodeToString([]byte(topic[:min(len(topic), maxTopic)]))
			first &^= flagRetain
		}
		if first&flagDup != 0 {
			topic = markResent(prefix, topic)
		}
		if first, err = down.downgrade(first, in, left); err != nil {
			return err
		}
		field = append(binary.BigEndian.AppendUint16(nil, uint16(len(topic))), topic...)
	}
	if _, err := out.Write(append(binary.AppendUvarint([]byte{first}, left+uint64(len(field))), field...)); err != nil {
		return err
	}
	if _, err := io.CopyN(out, in, int64(left)); err != nil {
		return err
	}
	return out.Flush()
}

func readTopic(in io.Reader, packetSize uint64) (string, error) {
	var n uint16
	if err := binary.Read(in, binary.BigEndian, &n); err != nil {
		return "", err
	}
	if n == 0 || uint64(n)+2 > packetSize {
		return "", errMalformed
	}
	topic := make([]byte, n)
	_, err := io.ReadFull(in, topic)
	return string(topic), err
}
