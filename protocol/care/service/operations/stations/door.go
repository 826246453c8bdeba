package stations

import "xiangyi/protocol"

// What the county's doors say when no record is needed to refuse: each names what to do.
const (
	CertificateEnded   protocol.Code = "certificate-ended"
	CertificateEarly   protocol.Code = "certificate-early"
	CertificateForeign protocol.Code = "certificate-foreign"
	CertificateKind    protocol.Code = "certificate-kind"
	NoCertificate      protocol.Code = "certificate-none"
	CodeForged         protocol.Code = "code-wrong"
	LineWatched        protocol.Code = "line-watched"
	OtherSite          protocol.Code = "other-site"
	FrameFormat        protocol.Code = "frame-format"
	FrameForged        protocol.Code = "frame-forged"
	FrameForeign       protocol.Code = "frame-foreign"
	SiteRevoked        protocol.Code = "site-revoked"
)

var barred = map[protocol.Code]string{
	SiteRevoked:        "县里已停止这台机器的连接。记录都还在本机，请联系县里的运维人员；要恢复连接，需要新的登记码",
	CertificateEnded:   "本机的证书已到期。用登记码登记的机器会自动换新；几分钟后尚未连上，请联系县里的运维人员",
	CertificateEarly:   "本机的证书尚未开始生效，请检查县中心和本机的时钟",
	CertificateForeign: "这张证书不是本县签发的。请检查本机填写的县中心地址，或用本县的登记码重新登记",
	CertificateKind:    "这张证书不是村站用的，请用登记码重新登记本机",
	NoCertificate:      "这台机器没有证书，请先用登记码登记",
	CodeForged:         "登记码不符，请核对后重新输入",
	LineWatched:        "本机连到的不是县中心，可能有人在中间截取。请检查县中心地址和网络，不要继续登记",
	OtherSite:          "本机存有另一个站点的记录，不能改登记到这个站点。请用该站点自己的登记码，或换一台空的机器",
	FrameFormat:        "县中心读不懂本机送来的记录，多半是县中心的程序比本机旧。记录都在本机，请运维人员先升级县中心",
	FrameForged:        "本机送来的记录打不开：不是用本县的密钥封存的，或在路上被改过。记录都在本机，请运维人员核对本机的密钥，必要时重新登记",
	FrameForeign:       "本机用一个站点的证书送另一个站点的记录，县中心没有接收。请运维人员核对本机的配置",
}

// Bar is such a refusal.
func Bar(code protocol.Code) *protocol.Refusal { return protocol.Refuse(code, barred[code]) }
