package table

import (
	"errors"

	"xiangyi/protocol"
	"xiangyi/protocol/codec/charset"
)

// Explain turns an error of Read or Scan into a refusal that names the cause and the remedy. limits are those under
// which the file was read. The English of these texts is with the service roll.
func Explain(err error, limits Limits) *protocol.Refusal {
	var quote *QuoteError
	var long *LongRowError
	var encoding *charset.Error
	switch {
	case errors.As(err, &quote):
		return protocol.Refuse("file-format", "第 %d 行的引号没有成对，或者后一个不在这一格的末尾。请补上、删除，或改用中文引号", quote.Line)
	case errors.As(err, &long):
		return protocol.Refuse("file-too-large", "第 %d 行的文字超过 %d MB。请缩短或删去这一行最长的一格", long.Line, maxRowBytes>>20)
	case errors.As(err, &encoding):
		return protocol.Refuse("file-format", "读不懂这个文件：第 %d 行有乱码，或者编码不是 UTF-8 或 GBK。请另存为 xlsx 或 csv 再试",
			encoding.Line)
	case errors.Is(err, ErrNamed):
		return protocol.Refuse("file-old",
			"这是旧版（xls）的、加了密码的或者改了名的文件。请用 WPS 或 Excel 打开它，另存为 xlsx，不设密码，再选新的文件")
	case errors.Is(err, ErrUnpacked):
		return protocol.Refuse("file-too-large", "这个 xlsx 解压后超过 %d MB。请另存为 csv，或删去不用的列和工作表", limits.Unpacked>>20)
	case errors.Is(err, ErrSharedText):
		return protocol.Refuse("file-too-large", "这个 xlsx 里不同的文字超过 %d MB，请删去不用的列", MaxSharedText>>20)
	case errors.Is(err, ErrSize):
		return protocol.Refuse("file-too-large", "一个工作表最多 %d 行，请分成几个文件", limits.Rows)
	}
	return protocol.Refuse("file-format", "读不懂这个文件，请另存为 xlsx 或 csv 再试")
}
