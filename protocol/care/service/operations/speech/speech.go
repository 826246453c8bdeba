package speech

import (
	"embed"
	"slices"
	"time"
	"unicode/utf8"

	"xiangyi/protocol"
	"xiangyi/protocol/care"
)

//go:embed screens words
var screens embed.FS

// KindPhrase is a taught phrase.
const KindPhrase protocol.Kind = "phrase"

// Phrase is one way to say a command at a station.
type Phrase struct {
	Command string        `json:"command"`
	Words   string        `json:"words"` // as staff wrote them down
	Sound   []byte        `json:"sound"` // SoundSize numbers from -127 to 127
	State   State         `json:"state"`
	By      care.ID       `json:"by"`
	At      time.Time     `json:"at"`
	Rest    protocol.Rest `json:",unknown"`
}

var (
	PhraseKind = care.Declare[Phrase](KindPhrase, protocol.ClassInternal, protocol.RetainAudit,
		care.Kind{Decider: care.Doctor})
	PhrasesByState = PhraseKind.Index(protocol.Index{Name: "state", Fields: []string{"state"}, Time: "at"})
)

// SoundSize is the length of a Phrase's sound.
const SoundSize = 64

// State tells whether a phrase is listened for.
type State string

// The states.
const (
	Known     State = "known"
	Forgotten State = "forgotten"
)

// Commands are what can be taught, with what they do.
var Commands = []struct{ Name, Label string }{
	{"booking", "预约挂号"}, {"bookings", "我的预约"}, {"measure", "自助测量"}, {"reports", "我的报告"}, {"notices", "我的通知"}, {"me", "我的资料"},
	{"verify", "核对纸质报告"}, {"complaint", "投诉和建议"}, {"notes", "看病记录"}, {"prescriptions", "我的处方"}, {"prices", "收费标准"}, {"rating", "评价看病"}, {"medicines", "用药提醒"}, {"doctor", "呼叫村医"}, {"home", "回到首页"}, {"back", "返回"}, {"louder", "大声一点"}, {"quieter", "小声一点"},
	{"slower", "说慢一点"}, {"repeat", "朗读"}, {"silence", "停止朗读"}, {"elder", "长辈版"}, {"leave", "结束"},
}

func labelOf(command string) string {
	for _, c := range Commands {
		if c.Name == command {
			return c.Label
		}
	}
	return ""
}

// mostPhrases is how many one station listens for: more would only be confused.
const mostPhrases = 200

// Teaching is the input of speech.teach.
type Teaching struct {
	Command string `json:"command"`
	Words   string `json:"words"`
	Sound   []byte `json:"sound"`
}

// Check implements care.Checked.
func (in Teaching) Check() error {
	switch {
	case labelOf(in.Command) == "":
		return protocol.Refuse("no-command", "请先选这句话要办什么").OnField("command")
	case utf8.RuneCountInString(in.Words) < 2 || utf8.RuneCountInString(in.Words) > 20:
		return protocol.Refuse("bad-words", "请写下这句话，2 到 20 个字").OnField("words")
	case len(in.Sound) != SoundSize:
		return protocol.Refuse("bad-sound", "这句话没有录好，请再录一遍")
	}
	return nil
}

// Teach is the name of the action that a desk runs with a recording.
const Teach protocol.ActionName = "speech.teach"

func teach() care.Action {
	return care.Do(care.Action{Name: Teach, Title: "教屏幕听懂一句话", Roles: []care.Role{care.Doctor}, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.AtStation},
		func(d *care.Deed, in Teaching) error {
			known, err := phrases(d)
			if err != nil {
				return err
			}
			if len(known) >= mostPhrases {
				return protocol.Refuse("too-many", "已经教了 %d 句，请先删除不用的", mostPhrases)
			}
			ref := PhraseKind.Ref(d.NewID())
			return care.Put(d, PhraseKind, ref.ID, &Phrase{Command: in.Command, Words: in.Words, Sound: in.Sound, State: Known, By: d.Actor.ID, At: d.Now()})
		})
}

// Which names a phrase.
type Which struct {
	ID care.ID `json:"id"`
}

func forget() care.Action {
	return care.Do(care.Action{Name: "speech.forget", Title: "不再听这句话", Roles: []care.Role{care.Doctor}, Purpose: care.ForOperations, Lane: protocol.Administrative, Place: care.AtStation},
		func(d *care.Deed, in Which) error {
			ref := PhraseKind.Ref(in.ID)
			if there, err := care.Exists(d, ref); err != nil || !there {
				return err // it is not listened for, as wished
			}
			p, _, err := care.Read(d, PhraseKind, ref.ID)
			if err != nil || p.State == Forgotten {
				return err
			}
			p.State, p.By, p.At = Forgotten, d.Actor.ID, d.Now()
			p.Sound = nil
			return care.Put(d, PhraseKind, ref.ID, &p)
		})
}

func phrases(r protocol.Reader) ([]care.Found[Phrase], error) {
	found, err := care.All(r, PhraseKind, PhrasesByState.Where(string(Known)))
	slices.Reverse(found)
	return found, err
}
