package triage

import (
	"slices"
	"testing"
)

func TestTheEndOfABodyWordBeginsNoOtherTerm(t *testing.T) {
	for text, control := range map[string]string{
		"膝头痛了两个月，上楼梯更痛": "膝盖痛了两个月，上楼梯更痛",
		"肩头痛了一个星期":      "肩膀痛了一个星期",
		"膊头痛":           "肩膀痛",
		"手指头痛":          "手指痛",
		"脚趾头疼":          "脚趾疼",
		"舌头痛":           "舌痛",
		"乳头痛":           "乳房痛",
		"喉头痛":           "喉咙痛",
		"突然膝头好痛":        "突然膝盖好痛",
		"撞到膝头":          "撞到膝盖",
		"伤口臭":           "伤口很臭",
	} {
		got, want := Default().Assess(Case{Text: text}), Default().Assess(Case{Text: control})
		if !slices.Equal(got.Symptoms, want.Symptoms) || got.Urgency != want.Urgency || got.Next != want.Next {
			t.Errorf("%s: %s %v, want %s %v", text, got.Urgency, got.Reasons, want.Urgency, want.Reasons)
		}
	}
}

func TestHeadacheBesideABodyWordIsKept(t *testing.T) {
	for text, want := range map[string]bool{
		"额头痛": true, "后头痛": true, "膝头痛，头痛": true, "膝头头痛": true, "恶心头痛": true,
		"奶奶头痛": true, "颈肩头痛": true, "骨头痛": false, "股骨头痛": false,
	} {
		r := Default().Assess(Case{Text: text})
		if slices.Contains(r.Symptoms, Default().Symptom("headache")) != want {
			t.Errorf("%s: %v", text, r.Reasons)
		}
	}
}

func TestEmergencyBesideABodyWordIsKept(t *testing.T) {
	for _, text := range []string{
		"心口痛", "喉头发紧", "喉头水肿", "手指头切断了", "摔到肩头破血流", "胸口闷，肩头痛，出冷汗",
		"撞到膝头又撞到头，一直呕吐", "膝头痛，突然头痛得要炸开", "捂着胸口吐白沫",
	} {
		if r := Default().Assess(Case{Text: text}); r.Urgency != Emergency {
			t.Errorf("%s: %s %v", text, r.Urgency, r.Reasons)
		}
	}
}
