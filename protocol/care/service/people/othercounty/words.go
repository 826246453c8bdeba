package othercounty

import "xiangyi/protocol"

// words say why there is no answer, to the doctor who asked: what it means and what to do. Two counties may run programs
// of different age, so the sentence is made where it is read.
var words = map[protocol.Code]string{
	NoLine:    "本县尚未接通邻县网络，接通后会自动发出。急用请打对方县的电话",
	NoAnswer:  "对方县没有应答，会一直再试。急用请打对方县的电话",
	Strange:   "收到的答复不是对方县写的，没有采用，会再试。请告诉县信息科",
	Unknown:   "对方县尚未确认本县的介绍信。请县信息科联系他们",
	Forged:    "对方县无法验证本县的签名。请两县信息科重新交换介绍信",
	Elsewhere: "送错了县：邻县的简称重了或改过。请县信息科核对邻县登记",
	Stale:     "对方县认为这次查询已经过期，两县的时钟可能相差太多。请再查一次；还不行，请县信息科校对时间",
	NoLeave:   "对方县认为没有本人同意的依据。请本人刷身份证登录后再查一次",
	Nobody:    "对方县没有这个证件号码的居民。请核对号码，或换一个县",
	NoConsent: "本人在家乡没有同意使用健康资料，或已经撤回。请本人联系家乡村医；危急时可选紧急情况",
	NoPaper:   "对方县的合作协议没有批准或已经到期。急用请打对方县的电话；危急时可选紧急情况",
	OwnPaper:  "本县和对方县的合作协议没有批准或已经到期，批准后自动发出。急用请打对方县的电话；危急时可选紧急情况",
	Garbled:   "对方县看不懂这次查询，两县的软件可能相差太多。请县信息科升级后再试",
}

// Words gives the sentence of a code, also of one that a newer program made up.
func Words(code protocol.Code) string {
	if w, ok := words[code]; ok {
		return w
	}
	return "对方县没有同意这次查询。请打对方县的电话问清原因"
}
