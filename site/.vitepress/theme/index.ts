import theme from "vitepress/theme-without-fonts";
import "./colors.css";
import "./pages.css";
import "./wrapping.css";
import "./home.css";

export default theme;
