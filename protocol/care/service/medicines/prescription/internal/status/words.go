package status

import (
	"cmp"

	"xiangyi/protocol/care/billing"
	"xiangyi/protocol/care/internal/bedside"
	"xiangyi/protocol/care/screen"
)

// wording is how each reader is told of a state, in Chinese. None of it names a medicine.
type wording struct {
	staff    label
	icon     string
	advice   advice // on the prescription's staff page
	task     task   // what the state leaves open on its visit
	resident notice
	todo     string // the task as the resident reads it; empty: their notice says it, or it is not their concern
	paper    string // on the printed prescription; empty: it can be used as it is
}

type label struct {
	kind screen.Kind
	text string
}

type advice struct{ title, text string }

type notice struct {
	kind        screen.Kind
	title, text string
}

type task struct {
	priority priority
	by       Actor
	button   string // empty: the station's staff wait
}

const (
	skinTestFirst  = "要先找医生做皮试，才能取药"
	dosesLeft      = "还有针没有打完，请按时来"
	bringSlip      = "请带上凭条或取药码去取。"
	takeAsDirected = "请按说明用药。不舒服时先问医生，不要自己加量。"
	usedUp         = "已发药，不能再凭此取药"
	restAtStation  = "已发部分药品，余药只在开方的卫生站发"
)

var (
	dispense        = task{toDispense, Counter, "收费发药"}
	giveDose        = task{toTreat, Clinician, "记录给药"}
	collected       = notice{screen.Info, "已取药", takeAsDirected}
	partlyCollected = notice{screen.Info, "已取了一部分药", takeAsDirected}
)

var words = [codeCount]wording{
	Unknown: {
		staff:    label{screen.Warn, "状态不明"},
		task:     task{priority: ended},
		resident: notice{screen.Warn, "状态不明", "请问村医"},
	},
	Finished:     {staff: label{screen.Good, "已完成"}},
	NoteUnsigned: {staff: label{screen.Warn, "病历未签名"}, task: task{toSignNote, Author, "签名"}},
	Uncharged:    {staff: label{screen.Warn, "未收费"}, task: task{toCharge, Counter, "收费"}},
	EstimateOpen: {staff: label{screen.Warn, "待确认医保"}, task: task{toSettle, Counter, "收费"}},
	SkinTestDue: {
		staff: label{screen.Warn, "待皮试"},
		task:  task{toTreat, Clinician, "录皮试结果"},
		todo:  skinTestFirst,
	},
	TreatmentDue: {
		staff: label{screen.Warn, "待治疗"},
		task:  task{toPerform, Clinician, "记录治疗"},
		todo:  "还有治疗或检查没有做，请找村医",
	},
	ResultAwaited: {
		staff: label{screen.Info, "等结果"},
		task:  task{toPerform, Clinician, bedside.EnterResult},
		todo:  "还有治疗或检查没有做，请找村医",
	},
	ResultReady:    {staff: label{screen.Warn, "结果已出"}, task: task{toRead, Author, bedside.ReadResult}},
	PositiveUnread: {staff: label{screen.Bad, "皮试阳性"}, task: task{toWrite, Author, bedside.ReadResult}},
	DoseStopped:    {staff: label{screen.Bad, "给药未完成"}, task: task{toWrite, Author, bedside.ReadResult}},
	FeeToReturn: {
		staff: label{screen.Warn, "未做的治疗待退费"},
		task:  task{toCorrect, Counter, "退费"},
		todo:  "有治疗没有做，请找村医退钱",
	},
	CollectedAway: {staff: label{screen.Calm, "待患者到别处取药"}, task: task{waiting, Patient, ""}},
	RemainderInReview: {
		staff: label{screen.Calm, "余药待审核"},
		task:  task{waiting, Reviewer, ""},
		todo:  "剩下的药，等药师审核后到卫生站取",
	},

	Unsigned: {staff: label{screen.Calm, "未签名"}, icon: "pencil", task: task{toWrite, Author, "签名"}},
	SecondSignature: {
		staff:  label{screen.Warn, "还要再次签名"},
		task:   task{toWrite, Author, "再次签名"},
		advice: advice{"还要再次签名", "处方超量或有用药警示。请核对原因，再次签名后提交审核。"},
	},
	InReview: {
		staff:    label{screen.Calm, "待药师审核"},
		task:     task{toReview, Reviewer, ""},
		advice:   advice{"已送达，待药师审核", "审核通过前不得发药，审核结果自动更新。"},
		resident: notice{screen.Calm, "等药师审核", "医生已经写好。审核好了这里会显示，现在还不能取药。"},
	},
	ReviewUnsent: {
		staff:    label{screen.Calm, "待药师审核"},
		task:     task{toReview, Reviewer, ""},
		advice:   advice{"已在本站保存，尚未审核", "联网后自动提交药师审核，通过前不得发药。急需用药请电话联系县医院药房，或安排患者到医院就诊。"},
		resident: notice{screen.Calm, "等药师审核", "医生已经写好，还没有送到县里审核。急着用药，请告诉村医。"},
	},
	Rejected: {
		staff:  label{screen.Warn, "药师退回"},
		task:   task{toWrite, Author, "修改处方"},
		advice: advice{"药师退回了这张处方", ""},
	},
	Approved: {
		staff:    label{screen.Good, "已审核，可以取药"},
		task:     dispense,
		resident: notice{screen.Good, "可以取药了", bringSlip},
	},
	ApprovedUntested: {
		staff:    label{screen.Warn, "已审核，待皮试"},
		task:     dispense,
		resident: notice{screen.Warn, skinTestFirst, ""},
	},
	Changed: {
		staff:    label{screen.Warn, "用药有变，发药前须核实"},
		task:     dispense,
		resident: notice{screen.Warn, "用药有变，取药前请问医生", "这张处方上有药已经停了或改了用法。先不要缴费取药。"},
		paper:    "开方后有药已停用或改了用法，取药前请问医生",
	},
	Alerted: {
		staff:    label{screen.Warn, "已审核，发药前须核实"},
		task:     dispense,
		advice:   advice{"已审核，发药前须核实", "审核后出现了新的用药警示。请开方医生核对，仍要发药须填写核实情况。"},
		resident: notice{screen.Warn, "取药前，要请医生再核对", "这张处方还有效。医生核对好了，才能把药给您。"},
	},
	Cancelled: {
		staff:    label{screen.Bad, "已作废"},
		advice:   advice{"这张处方已作废", ""},
		resident: notice{screen.Warn, "已作废", "医生收回了这张处方，请不要再用它取药。有疑问请问医生。"},
	},
	Expired: {
		staff:    label{screen.Bad, "已过有效期"},
		task:     task{priority: ended},
		advice:   advice{"这张处方已过有效期", "如需继续用药，请重新开具处方。"},
		resident: notice{screen.Warn, "已过有效期", "还要用药，请再找医生看一看。"},
	},

	Dispensed: {staff: label{screen.Good, "已取药"}, resident: collected, paper: usedUp},
	PartlyDispensed: {
		staff:    label{screen.Info, "部分已发药"},
		resident: partlyCollected,
		todo:     dosesLeft,
		paper:    restAtStation,
	},
	RemainderDue: {
		staff:    label{screen.Warn, "待发余药"},
		task:     dispense,
		resident: partlyCollected,
		todo:     "剩下的药可以到卫生站取了",
		paper:    restAtStation,
	},
	PartlyReturned: {staff: label{screen.Info, "已取药，部分已退药"}, resident: collected, paper: usedUp},
	AllReturned: {
		staff:    label{screen.Info, "已全部退药"},
		resident: notice{screen.Info, "药已经全部退了", "还要用药，请再找医生看一看。"},
		paper:    "已全部退药，不能再凭此取药",
	},
	DispensedUnsigned: {
		staff:    label{screen.Warn, "已发药，处方未签名"},
		task:     task{toWrite, Author, "签名"},
		resident: notice{screen.Warn, "已发药，未经药师审核", "药师还没有审核，村医先把药给了您。药师看过后有问题，村医会联系您。"},
	},
	DispensedUnreviewed: {
		staff:    label{screen.Warn, "已发药，未经药师审核"},
		task:     task{ended, Reviewer, ""},
		resident: notice{screen.Warn, "已发药，未经药师审核", "药师还没有审核，村医先把药给了您。药师看过后有问题，村医会联系您。"},
	},
	DispensedRejected: {
		staff:    label{screen.Bad, "已发药，补审未通过"},
		task:     task{priority: ended},
		advice:   advice{"已发药，补审未通过", ""},
		resident: notice{screen.Bad, "已发药，补审未通过", "您在卫生站取的药需要再核实，请马上联系村医。"},
	},
	DispensedApproved: {staff: label{screen.Good, "已发药，补审通过"}, resident: collected, paper: usedUp},
	DispensedCancelled: {
		staff:    label{screen.Bad, "已作废，药已取走"},
		task:     task{priority: ended},
		resident: notice{screen.Bad, "已作废，药已取走", "这张处方已经作废。手里的药还要不要用，请马上问村医。"},
		paper:    "已作废，不能再凭此取药",
	},

	ChoosePlace:       {resident: notice{screen.Info, "药开好了，请选取药地点", "在哪里取都可以，由您自己定。"}},
	PayBeforeShipping: {resident: notice{screen.Info, "请缴药费，缴了才寄出", "寄出前还可以改成自己取。"}},
	PayBeforePickup:   {resident: notice{screen.Info, "请缴药费，再取药", "也可以取药时在窗口缴。"}},
	AwaitParcel:       {resident: notice{screen.Calm, "等药送上门", ""}},
	AwaitPlace:        {resident: notice{screen.Calm, "正在通知取药地点", "那里收到通知才能发药。一直这样，就是卫生站断网了，急用请找县医院的药师。"}},
	CollectAndPayFees: {resident: notice{screen.Info, "去取药，诊疗费还没交", bringSlip}},

	TestPending:   {staff: label{screen.Warn, "等皮试结果，暂不能发药"}},
	TestPositive:  {staff: label{screen.Bad, "皮试阳性，已停用"}},
	TestLapsed:    {staff: label{screen.Warn, "须重做皮试"}, task: giveDose, todo: dosesLeft},
	NotDispensed:  {staff: label{screen.Calm, "未发药"}},
	Running:       {staff: label{screen.Info, "给药中"}, task: giveDose, todo: dosesLeft},
	DosesRecorded: {staff: label{screen.Good, "各次给药已记录"}},
	DosesMissing:  {staff: label{screen.Warn, "疗程已过，有给药未记录"}},
	SupplyUsed:    {staff: label{screen.Info, "已发的药已用完"}},
	Discontinued:  {staff: label{screen.Info, "已退药或停用"}},
	GoodsToReturn: {
		staff: label{screen.Warn, "已停用，待退药退费"},
		task:  task{toCorrect, Counter, "退药退费"},
		todo:  "停用的药还没有退，请找村医退药退钱",
	},
}

// moneyToDo words an order's state for the resident. The staff's words are those of billing.MoneyStep.
var moneyToDo = map[billing.MoneyState]string{
	billing.MoneyRefund:      "有钱要退给您，请到交钱的地方领取",
	billing.MoneyRefused:     "医保没有结算成功，请问村医",
	billing.MoneyUnconfirmed: "医保还没有结算，请您确认",
	billing.MoneyOwnShare:    "医保已经报销，自己付的部分还没有交",
	billing.MoneyOwed:        "这次看病还有钱没有交",
	billing.MoneyAwaiting:    "正在等医保结算",
	billing.MoneyResettling:  "正在等医保结算",
	billing.MoneyReturning:   "退款正在办理",
}

// Mark is the state as staff see it.
func (c Code) Mark() screen.Mark {
	w := &words[c]
	return screen.Mark{Kind: w.staff.kind, Text: w.staff.text, Icon: w.icon}
}

// Advice tells staff what happens next with a prescription, or is nil. reason is that of a rejection or cancellation.
func (c Code) Advice(reason string) *screen.Notice {
	w := &words[c]
	if w.advice.title == "" {
		return nil
	}
	typed := w.advice.text == ""
	return &screen.Notice{Kind: w.staff.kind, Title: w.advice.title, Text: cmp.Or(w.advice.text, reason), Recorded: typed}
}

// Notice is the state as the resident reads it.
func (c Code) Notice() screen.Notice {
	n := words[c].resident
	return screen.Notice{Kind: n.kind, Title: n.title, Text: n.text}
}

// ToDo is what the resident still has to do after a hand-out, or empty.
func (c Code) ToDo() string { return words[c].todo }

// Paper is the remark on a printed prescription, or empty.
func (c Code) Paper() string { return words[c].paper }

// By is who has to act in this state.
func (c Code) By() Actor { return words[c].task.by }

// InUse reports whether the resident has medicine that they are to take as directed.
func (c Code) InUse() bool { return words[c].resident.text == takeAsDirected }

// AwaitsDoses reports whether the resident's to-do is to come for injections.
func (c Code) AwaitsDoses() bool { return c.ToDo() == dosesLeft }
