package kiosk

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net/http"

	"xiangyi/devices/voicecommand"
	"xiangyi/protocol/care"
	"xiangyi/protocol/care/screen"
	phrases "xiangyi/protocol/care/service/operations/speech"
	"xiangyi/protocol/host/web"
)

// opened are the pages that commands lead to; their names are the roster's.
var opened = map[voicecommand.Command]string{
	"booking": "/appointment", "bookings": "/appointment/mine", "notices": "/appointment/notices",
	"measure": "/exam", "reports": "/report", "me": "/identity/me", "verify": "/verify", "complaint": "/safety/mine", "notes": "/record", "prescriptions": "/prescription", "prices": "/catalogue/prices", "rating": "/feedback", "medicines": "/taking",
}

// pressed are the switches that commands press.
var pressed = map[voicecommand.Command]struct {
	label, icon string
	field       screen.Hidden
}{
	"louder":  {"大声一点", "volume-2", screen.Hidden{Name: screen.FieldLoud, Value: "up"}},
	"quieter": {"小声一点", "volume-2", screen.Hidden{Name: screen.FieldLoud, Value: "down"}},
	"slower":  {"说慢一点", "volume-2", screen.Hidden{Name: screen.FieldPace, Value: "slow"}},
	"repeat":  {"朗读", "volume-2", screen.Hidden{Name: screen.FieldAloud, Value: "on"}},
	"silence": {"停止朗读", "x", screen.Hidden{Name: screen.FieldAloud, Value: "off"}},
	"elder":   {"长辈版", "a-large-small", screen.Hidden{Name: screen.FieldElder, Value: "on"}},
}

// hearCommand understands a recording. It is kept nowhere.
func (k *Kiosk) hearCommand(w http.ResponseWriter, r *http.Request) {
	b, err := io.ReadAll(http.MaxBytesReader(w, r.Body, web.LongestRecording))
	if err != nil {
		http.Error(w, "recording too long", http.StatusRequestEntityTooLarge)
		return
	}
	at, back := screen.SafeBack(r.URL.Query().Get("at")), screen.SafeBack(r.URL.Query().Get("back"))
	k.Part(w, r, "web/heard", k.understand(r, b, at, back))
}

func (k *Kiosk) understand(r *http.Request, recording []byte, at, back string) web.Heard {
	heard, err := k.recogniseCommand(r, recording)
	switch {
	case errors.Is(err, voicecommand.ErrSilent):
		return web.Heard{Title: "没有听到声音", Text: "请按“对我说”，等它说“请说”，再大声说一遍。"}
	case errors.Is(err, voicecommand.ErrLong):
		return web.Heard{Title: "这句话太长，没有听懂", Text: "请说短一点，例如：“我要挂号”“打印报告”。"}
	case err != nil:
		k.Log.Warn("a recording cannot be read", "err", err)
		return web.Heard{Title: "麦克风的声音读不出来", Text: "请按屏幕上的按钮，并告诉村医。"}
	}
	out := web.Heard{Transcript: heard.transcript, Sure: heard.sure}
	switch {
	case heard.sure:
		out.Title, heard.commands = "好的", heard.commands[:1]
	case heard.urgent:
		out.Title, out.Text = "这可能是急症，请马上找医生", "请按“呼叫村医”，或者打 120。"
	case len(heard.commands) == 0:
		out.Title, out.Text = "没有听懂", "可以说：“我要挂号”“打印报告”“量血压”“呼叫村医”。"
	default:
		out.Title, out.Text, out.Tiles.Label = "没有听准，您是想办这个吗？", "请按一下，或者再说一遍。", "可能想办的事"
	}
	for _, c := range heard.commands[:min(2, len(heard.commands))] {
		out.Tiles.Items = append(out.Tiles.Items, k.tile(c, at, back))
	}
	return out
}

// tile is what a command does, as a button.
func (k *Kiosk) tile(c voicecommand.Command, at, back string) screen.Tile {
	here := screen.Hidden{Name: screen.FieldBack, Value: at}
	if p, ok := pressed[c]; ok {
		return screen.Tile{Label: p.label, Icon: p.icon, Action: screen.LookPath, Fields: []screen.Hidden{here, p.field}}
	}
	switch c {
	case "doctor":
		return screen.Tile{Label: "呼叫村医", Icon: "bell-ring", Action: screen.CallPath, Fields: []screen.Hidden{here}}
	case "leave":
		return screen.Tile{Label: "结束", Icon: "log-out", Action: screen.LeavePath}
	case "back":
		return screen.Tile{Label: "返回", Icon: "arrow-left", Href: back}
	}
	for _, s := range k.Web.Roster {
		for _, p := range s.Pages {
			if p.Path == cmp.Or(opened[c], string(c)) && p.Channels.Has(care.Kiosk) {
				t := screen.Tile{Label: p.Title, Icon: "arrow-right", Href: p.Path}
				if p.Entry != nil {
					t.Label, t.Icon = p.Entry.Label, p.Entry.Icon
				}
				return t
			}
		}
	}
	return screen.Tile{Label: "首页", Icon: "house", Href: "/"}
}

// taught are the phrases of this station's own. Without them it still hears the
// usual ones.
func (k *Kiosk) taught() []voicecommand.Taught {
	known, err := phrases.Heard(context.Background(), k.Engine)
	if err != nil {
		k.Log.Warn("the station's own phrases cannot be read", "err", err)
	}
	out := make([]voicecommand.Taught, len(known))
	for i := range known {
		out[i] = voicecommand.Taught{Phrase: voicecommand.Phrase{Command: voicecommand.Command(known[i].Command), Words: known[i].Words}, Vector: voicecommand.VectorOf(known[i].Sound)}
	}
	return out
}
