package screen

import (
	"regexp"
	"strings"
)

// FirstAid is what to do about a red flag until help comes. Texts are zh-CN keys.
type FirstAid struct {
	Title string
	Steps []string
}

const (
	compressions = "没有呼吸就放平，照 120 说的按压胸口"
	cooling      = "中暑要移到阴凉处，泼凉水降温"
)

// firstAid follows commonly taught first aid. It is model-written and not clinician-reviewed. A flag's steps must
// suit every condition that has it, and a kiosk has room for four. docs/reference/triage.md#the-danger-screen names sources.
var firstAid = map[string]FirstAid{
	"RF01": {Title: "可能是中风", Steps: []string{"记下发病的时间", "让病人侧卧，不要喂水喂药", "不要自己开车去医院"}},
	"RF02": {Title: "可能是心脏急症", Steps: []string{"马上停下休息，坐着或半躺", "不要走动，不要自己开车", "身边要有人陪着", compressions}},
	"RF03": {Title: "呼吸困难，可能很危险", Steps: []string{"坐起来，松开衣领", "被东西卡住、咳不出声，用力拍背", "身边要有人陪着", compressions}},
	"RF04": {Title: "神志不清或抽搐", Steps: []string{compressions, "有呼吸就侧卧，头偏向一侧", "不要往嘴里塞东西，记下时间", cooling}},
	"RF05": {Title: "可能是严重过敏", Steps: []string{"马上停用可疑的药物或食物", "躺下，抬高双脚；喘不过气时坐起来", "身边要有人陪着", compressions}},
	"RF06": {Title: "可能有大出血", Steps: []string{"躺下，不要吃喝", "看得见的伤口用干净的布用力压住", "留下呕吐物或黑便给医生看"}},
	"RF07": {Title: "剧烈腹痛，可能要急诊处理", Steps: []string{"不要吃喝", "不要吃止痛药，不要热敷", "尽快到最近的急诊"}},
	"RF08": {Title: "孕期急症", Steps: []string{"左侧躺下休息", "身边要有人陪着", "带上产检资料"}},
	"RF09": {Title: "孩子可能病得很重", Steps: []string{"守着孩子，留意呼吸", "叫不醒就侧卧，不要喂东西", "带上孩子用过的药", compressions}},
	"RF10": {Title: "可能是中毒或意外伤害", Steps: []string{"先断电，离开水、毒物或烟气", "中毒别催吐，带上药瓶；蛇咬别动", "烫伤冲凉水；中暑到阴凉处泼凉水", compressions}},
	"RF11": {Title: "头部受伤，可能有颅内出血", Steps: []string{"平躺，不要走动", "不要喂水喂药", "留意是否犯困、呕吐"}},
	"RF12": {Title: "您不是一个人，先和人说说话", Steps: []string{"请人陪着，离开危险的地方和东西", "也可以打心理援助热线 12356", "已经服毒、服药或受伤，马上打 120", "有人没呼吸：松开脖子，按压胸口"}},
	"RF13": {Title: "血压高得危险", Steps: []string{"马上停下休息，坐着或半躺", "不要自己加药", "身边要有人陪着"}},
	"RF14": {Title: "血糖可能太低或太高", Steps: []string{"出冷汗、手抖，人还清醒，先喝糖水", "叫不醒就侧卧，不要喂东西", "不要自己加药", compressions}},
	"RF15": {Title: "可能有急症", Steps: []string{"马上停下休息", "身边要有人陪着", cooling, compressions}},
	"RF16": {Title: "眼睛、肢体或阴囊的急症", Steps: []string{"化学品入眼时马上用大量清水冲洗", "不要热敷，不要揉", "尽快到最近的急诊"}},
}

// FirstAidFor gives the first aid for a red flag. An unknown one gets the advice that is never wrong.
func FirstAidFor(flag string) (aid FirstAid, known bool) {
	if aid, known = firstAid[flag]; known {
		return aid, true
	}
	return FirstAid{Title: "可能有急症", Steps: []string{"马上停下休息", "身边要有人陪着", compressions}}, false
}

// Address is what a caller reads out to the dispatcher. The zero value is unknown.
type Address struct {
	Name, Street string
	Home         bool   // it is where the resident lives, who may be elsewhere
	Phone        string // of a kiosk's station
	WhoIsIll     string // the page of that question, if a doctor was called before it was answered
}

type emergency struct {
	FirstAid
	Flag    string
	Address Address
}

// With is the page with another body, for a shared part that needs both.
func (p Page) With(body any) Page {
	p.Body = body
	return p
}

// Emergency is the dot of "ui/emergency" for a red flag.
func (p Page) Emergency(flag string) Page {
	aid, _ := FirstAidFor(flag)
	return p.EmergencyWith(flag, aid.Title, aid.Steps)
}

// EmergencyWith is Emergency for a service that knows more exact first aid than the flag's.
func (p Page) EmergencyWith(flag, title string, steps []string) Page {
	e := emergency{FirstAid: FirstAid{title, steps}, Flag: flag}
	if p.FirstAidShown != nil {
		p.FirstAidShown(flag, steps)
	}
	if p.Address != nil {
		e.Address = p.Address()
	}
	if e.Address.Name == "" && p.Channel == Kiosk {
		e.Address.Name = p.Place
	}
	return p.With(e)
}

var sentenceEnd = regexp.MustCompile(`[。；]|\. `)

// sentences splits advice into steps.
func sentences(text string) []string { return sentenceEnd.Split(strings.TrimRight(text, "。."), -1) }
